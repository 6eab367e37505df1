using System.Globalization;
using Interview.Mocks.Conversation;
using Interview.Mocks.Rounds;

namespace Interview.Mocks.Verdicts;

/// <summary>Turns a candidate's review into events, with the outcome that follows from it.</summary>
internal static class ReviewAnswers
{
    /// <summary>Returns the events to store, or null if an answer doesn't fit the round.</summary>
    /// <param name="round">The finished round.</param>
    /// <param name="answers">
    /// By ID: the passages that make a point, any value to confirm a red flag, or a dive's levels. An empty array
    /// rejects the point or flag.
    /// </param>
    public static NewMockEvent[]? ToEvents(Round round, IReadOnlyDictionary<string, string[]> answers)
    {
        if (round.IsAssistantLed)
        {
            return null;
        }

        var review = RoundGrader.Grade(round, new ReviewLog(round.Session.Events));
        var points = from point in PointComparison.List(round, review)
                     where answers.ContainsKey(point.Id)
                     let cited = point.Passages
                         .Where(passage => answers[point.Id].Contains(passage.Quote, StringComparer.Ordinal))
                         .MinBy(passage => passage.IsHelped)
                     where cited is not null || answers[point.Id] is []
                     select new GradeCorrection(point.Id, cited);
        var flags = from flag in review.Flags
                    where answers.ContainsKey(flag.Id)
                    select new GradeCorrection(flag.Id, answers[flag.Id] is [] ? null : flag.Proof);
        var picks = from dive in review.Dives
                    where dive.CanPick && answers.ContainsKey(dive.Id)
                    where answers[dive.Id].All(IsDiveLevel)
                    select CreatePick(dive.Number, answers[dive.Id]);
        NewMockEvent[] events =
            [.. points.Concat(flags).Select(ReviewLog.CreateEvent), .. picks.Select(ReviewLog.CreateEvent)];
        return events.Length == answers.Count ? WithVerdict(round, events) : null;
    }

    /// <summary>Appends the outcome after some changes, once the review is complete.</summary>
    public static NewMockEvent[] WithVerdict(Round round, NewMockEvent[] changes)
    {
        var log = new ReviewLog(round.Session.Events.Concat(
            changes.Select(change => new MockEvent(Number: 0, At: default, change.By, change.Kind, change.Text))));
        var verdict = RoundVerdict.Compute(round, log);
        if (!verdict.IsReviewed)
        {
            return changes;
        }

        var result = verdict.ToResult(round, log.Result?.IsPlanned ?? true);
        return [.. changes, ReviewLog.CreateEvent(verdict), ReviewLog.CreateEvent(result)];
    }

    /// <summary>Whether an answer is <see cref="GradedDive.None"/> or an <see cref="InterviewLevel"/> value.</summary>
    private static bool IsDiveLevel(string answer) => answer is "-1" or "0" or "1" or "2";

    private static DivePick CreatePick(int dive, string[] answers)
    {
        var levels = answers.Select(level => int.Parse(level, CultureInfo.InvariantCulture))
            .Where(level => level != GradedDive.None)
            .Distinct()
            .Order()
            .ToList();
        return new DivePick(dive, levels.LastOrDefault(GradedDive.None)) { Levels = [.. levels] };
    }
}
