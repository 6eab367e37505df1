using Interview.Data.Partners;
using Interview.Mocks.Verdicts;
using Interview.Practice.Coaching;

namespace Interview.Web.Study.Today;

/// <summary>A study task recommended by a mock interview's report or by a partner.</summary>
/// <param name="Day">The day of the review.</param>
/// <param name="Step">What to do, and why.</param>
/// <param name="Rank">The zero-based position in the report. A partner's advice comes first.</param>
internal sealed record MockAdvice(DateOnly Day, MockNextStep Step, int Rank)
{
    public StudyGap Gap => new(Day, Kind, Step.Subject) { Rank = Rank, FoundAt = FoundAt };

    /// <summary>The title of the mock, unless a partner gave the advice.</summary>
    public string? Mock { get; init; }

    private DateTimeOffset? FoundAt { get; init; }

    private GapKind Kind => Step.Kind switch
    {
        MockNextStepKind.Read => GapKind.Advice,
        MockNextStepKind.Redo => GapKind.Redo,
        _ => GapKind.Stage,
    };

    /// <summary>What a partner said, as a sentence; null for the app's own advice.</summary>
    private string? PartnerComment { get; init; }

    public string Why => Kind == GapKind.Redo ? $"From “{Mock}”, beside your board." : $"{Finding} {Instruction}";

    private string Finding => PartnerComment ?? $"In your mock, {Step.Why}.";

    private string Instruction => Step.Kind switch
    {
        MockNextStepKind.Read => "Read up on it.",
        MockNextStepKind.Deepen => "Say it once more, then compare with the next level's answer.",
        _ => "Say it once more.",
    };

    /// <summary>Creates advice from a partner's suggested improvement, quoting their comment if any.</summary>
    public static MockAdvice Of(DateOnly day, PartnerFeedback feedback, bool isStage)
    {
        var kind = isStage ? MockNextStepKind.Say : MockNextStepKind.Read;
        var comment = feedback.Words.Length > 0
            ? $"{feedback.From} told you: “{feedback.Words}”"
            : $"{feedback.From} picked this point for you: “{feedback.Change}”";
        var step = new MockNextStep(kind, feedback.Subject, feedback.Change);
        return new MockAdvice(day, step, Rank: -1) { PartnerComment = comment };
    }

    /// <summary>Lists one round's advice. Empty if the candidate removed it from the list.</summary>
    public static IEnumerable<MockAdvice> ListForMock(
        ReviewLog log, string? mock, Func<DateTimeOffset, DateOnly> dayOf)
    {
        if (log.Result is { IsPlanned: true } result && log.SettledAt is { } settledAt)
        {
            return result.Next.Select((step, rank) =>
                new MockAdvice(dayOf(settledAt), step, rank)
                {
                    Mock = mock,
                    FoundAt = result.IsFirstTries ? settledAt : null,
                });
        }

        return [];
    }
}
