using Interview.Data.Partners;
using Interview.Practice.Coaching;
using Interview.Web.Features.Mocks.Verdicts;

namespace Interview.Web.Features.Today;

/// <summary>Something that the verdict of a mock interview, or a partner, has put on the list.</summary>
/// <param name="Day">The day of the verdict.</param>
/// <param name="Step">What to do, and why.</param>
/// <param name="Rank">Its place in the verdict, from 0; a partner's comes first.</param>
internal sealed record MockAdvice(DateOnly Day, NextStep Step, int Rank)
{
    public Gap Gap =>
        new(Day, Step.Kind == StepKind.Read ? GapKind.Advice : GapKind.Stage, Step.Subject) { Rank = Rank };

    /// <summary>The partner who gave it; null for the app's verdict.</summary>
    public string? From { get; private init; }

    public string Why => (From is null ? $"In your mock, {Step.Why}. " : $"{From} told you: “{Step.Why}” ") + Step.Kind switch
    {
        StepKind.Read => "Read up on it.",
        StepKind.Deepen => "Say it once more, then compare with the next level's answer.",
        _ => "Say it once more.",
    };

    /// <summary>A partner's one thing to work on, in their own words if they wrote some.</summary>
    public static MockAdvice Of(DateOnly day, PartnerFeedback feedback, bool isStage)
    {
        var why = feedback.Words.Length > 0 ? feedback.Words : feedback.Change;
        return new(day, new NextStep(isStage ? StepKind.Say : StepKind.Read, feedback.Subject, why), Rank: -1)
        {
            From = feedback.From,
        };
    }

    /// <summary>That of one round; none where the candidate has taken it off the list.</summary>
    public static IEnumerable<MockAdvice> Of(ReviewLog log, Func<DateTimeOffset, DateOnly> dayOf) =>
        log is { Result: { IsPlanned: true } result, SettledAt: { } at }
            ? result.Next.Select((step, rank) => new MockAdvice(dayOf(at), step, rank))
            : [];
}
