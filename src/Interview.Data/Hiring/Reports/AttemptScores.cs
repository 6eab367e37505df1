using System.Collections.Immutable;
using Interview.Data.Hiring.Assessing;
using Interview.Practice;

namespace Interview.Data.Hiring.Reports;

/// <summary>Computes the scores for a candidate's attempt.</summary>
internal static class AttemptScores
{
    public static RankedCandidate Summarize(GradedAttempt attempt)
    {
        var row = attempt.Candidate!;
        var subjects = TallyByTopic(attempt, GetSubjectSlug)
            .Where(subject => subject.Tally.Count > 1) // one question says too little about a topic
            .OrderByDescending(subject => subject.Tally.Share).ToList();
        var areSubjectsTied = subjects.Count == 0 || subjects[0].Tally.Share == subjects[^1].Tally.Share;
        return new RankedCandidate(
            row.Id,
            row.Number,
            row.Name,
            attempt.Points,
            attempt.MaxPoints,
            EstimateRange(attempt),
            areSubjectsTied ? null : subjects[0].Key,
            areSubjectsTied ? null : subjects[^1].Key,
            attempt.Metadata.Reviews.Length,
            !attempt.IsScored,
            row.Decision)
        {
            Email = row.Email,
            SentDecision = row.SentDecision,
            Answers = attempt.Items.Count(item => item.Response is not null),
            HasWithdrawn = row.Name is null,
            ReopenedMinutes = row.ReopenedMinutes,
            ReviewsMissing = attempt.Items.Max(item => item.GradesMissing),
            Took = attempt.Metadata.Took,
            RanOutOfTime = attempt.Metadata.RanOutOfTime,
        };
    }

    /// <summary>Returns the scores of graded answers by the team's topic, or else by part of the slug.</summary>
    public static ImmutableArray<(string Key, Tally Tally)> TallyByTopic(
        GradedAttempt attempt, Func<string, string> part) =>
        Tally.By(
            ListGraded(attempt),
            item => item.Question.TeamTopic ?? part(item.Question.Topic),
            item => item.Score!.Value);

    /// <summary>Returns the scores grouped by level, excluding ungraded answers.</summary>
    public static ImmutableArray<(int Key, Tally Tally)> TallyByLevel(GradedAttempt attempt) =>
        Tally.By(ListGraded(attempt), item => item.Question.Level, item => item.Score!.Value);

    private static string GetSubjectSlug(string topic) =>
        topic.IndexOf('/', StringComparison.Ordinal) is >= 0 and var slash ? topic[..slash] : topic;

    private static (double Low, double High)? EstimateRange(GradedAttempt attempt)
    {
        if (attempt.IsScored || attempt.Tally.LikelyShare is not { } share)
        {
            return null;
        }

        return (share.Low * attempt.MaxPoints, share.High * attempt.MaxPoints);
    }

    private static IEnumerable<AttemptItem> ListGraded(GradedAttempt attempt) =>
        attempt.Items.Where(item => item is { Score: not null, IsLeftOut: false });
}
