using System.Collections.Immutable;
using Interview.Practice.Estimates;

namespace Interview.Practice.Coaching;

/// <summary>The answers that pages show beside a topic's standing.</summary>
/// <param name="Last">The latest answer that the estimate took into account. It can be a repeat.</param>
public sealed record TopicAnswers(DayAnswer Last)
{
    private const int MaxLatest = 5;

    /// <summary>Whether each of the latest first tries at new questions was correct, oldest first.</summary>
    public ImmutableArray<bool> Latest { get; private init; } = [];

    /// <summary>The number of new questions that were answered.</summary>
    public int NewCount { get; private init; }

    public int CorrectCount { get; private init; }

    /// <summary>The day on which the topic first had two misses in a row.</summary>
    public DateOnly? MissedTwiceOn { get; private init; }

    internal static TopicAnswers After(TopicAnswers? before, DayAnswer answer, Familiarity familiarity)
    {
        var after = before is null ? new TopicAnswers(answer) : before with { Last = answer };
        if (before is { Last.IsRight: false, MissedTwiceOn: null } && !answer.IsRight)
        {
            after = after with { MissedTwiceOn = answer.Day };
        }

        if (familiarity != Familiarity.New)
        {
            return after;
        }

        return after with
        {
            Latest = [.. after.Latest.TakeLast(MaxLatest - 1), answer.IsRight],
            NewCount = after.NewCount + 1,
            CorrectCount = answer.IsRight ? after.CorrectCount + 1 : after.CorrectCount,
        };
    }
}
