using Interview.Data.Hiring.PassingScores;
using Interview.Data.Hiring.Reports;

namespace Interview.Data.Hiring.People.Table;

/// <summary>The parts of a test's ranking, from top to bottom.</summary>
public enum RankingGroup
{
    /// <summary>Above the passing score.</summary>
    Above,

    /// <summary>Too close to call.</summary>
    Close,

    /// <summary>Below the passing score.</summary>
    Below,

    /// <summary>Finished, but not comparable with a passing score yet.</summary>
    Ungraded,

    /// <summary>Finished, and then deleted their data.</summary>
    Withdrew,

    /// <summary>Invited, without a result.</summary>
    Invited,
}

/// <summary>Assigns candidates to the parts of a ranking.</summary>
public static class RankingGroups
{
    /// <summary>Returns the group of a test's result or invitation.</summary>
    public static RankingGroup Of(HiringStage stage) =>
        stage is TestStage test ? Of(test.Result) : RankingGroup.Invited;

    /// <summary>Returns a result's group.</summary>
    public static RankingGroup Of(RankedCandidate result) => result switch
    {
        { HasWithdrawn: true } => RankingGroup.Withdrew,
        { Group: ScoreGroup.Above } => RankingGroup.Above,
        { Group: ScoreGroup.Close } => RankingGroup.Close,
        { Group: ScoreGroup.Below } => RankingGroup.Below,
        _ => RankingGroup.Ungraded,
    };
}
