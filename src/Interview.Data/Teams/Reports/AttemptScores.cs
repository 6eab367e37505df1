using System.Collections.Immutable;
using Interview.Data.Teams.Assessing;
using Interview.Practice;

namespace Interview.Data.Teams.Reports;

/// <summary>Computes the scores for a candidate's attempt.</summary>
internal static class AttemptScores
{
    public static RankedCandidate Summarize(GradedAttempt paper, bool isNamed)
    {
        var row = paper.Candidate!;
        var modules = TallyByTopic(paper, topic => topic.Split('/')[0])
            .OrderByDescending(module => module.Tally.Share).ToList();
        var isEven = modules.Count == 0 || modules[0].Tally.Share == modules[^1].Tally.Share;
        return new RankedCandidate(
            row.Id,
            row.Number,
            isNamed ? row.Name : null,
            paper.Points,
            paper.Highest,
            !paper.IsScored && paper.Tally.LikelyShare is { } share
                ? (share.Low * paper.Highest, share.High * paper.Highest)
                : null,
            isEven ? null : modules[0].Key,
            isEven ? null : modules[^1].Key,
            paper.Sitting.Reviews.Length,
            !paper.IsScored,
            row.Decision)
        {
            Email = isNamed ? row.Email : null,
            HasWithdrawn = row.Name is null,
            ReopenedMinutes = row.ReopenedMinutes,
            ReviewsMissing = paper.Items.Max(item => item.MarksMissing),
            Took = paper.Sitting.Took,
            RanOutOfTime = paper.Sitting.RanOutOfTime,
        };
    }

    /// <summary>Returns the scores grouped by part of the topic slug, excluding ungraded answers.</summary>
    public static ImmutableArray<(string Key, Tally Tally)> TallyByTopic(
        GradedAttempt paper, Func<string, string> part) =>
        Tally.By(ListGraded(paper), item => part(item.Question.Topic), item => item.Score!.Value);

    /// <summary>Returns the scores grouped by level, excluding ungraded answers.</summary>
    public static ImmutableArray<(int Key, Tally Tally)> TallyByLevel(GradedAttempt paper) =>
        Tally.By(ListGraded(paper), item => item.Question.Level, item => item.Score!.Value);

    private static IEnumerable<PaperItem> ListGraded(GradedAttempt paper) =>
        paper.Items.Where(item => item is { Score: not null, IsLeftOut: false });
}
