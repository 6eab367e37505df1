using System.Globalization;
using Interview.Data.Hiring.Reports;

namespace Interview.Data.Hiring.People.Table;

/// <summary>Selects a page of a team's candidates.</summary>
public sealed record CandidateQuery
{
    /// <summary>The test whose candidates are ranked, if any.</summary>
    public Guid? Test { get; init; }

    /// <summary>The set whose interviews are ranked, if any.</summary>
    public Guid? Set { get; init; }

    /// <summary>The state that one of a candidate's stages must be in, if any.</summary>
    public StageState? State { get; init; }

    /// <summary>Whether it lists only those who are waiting to be told a decision.</summary>
    public bool IsUntold { get; init; }

    /// <summary>Words that must all occur in the name or the email address.</summary>
    public string Search { get; init; } = "";

    /// <summary>The sort order.</summary>
    public CandidateOrder Order { get; init; }

    /// <summary>Whether a column sorts from its highest value down. Rows without a value always come last.</summary>
    public bool IsDescending { get; init; }

    /// <summary>The one-based page number. A number that's too high selects the last page.</summary>
    public int Page { get; init; } = 1;

    /// <summary>Whether it lists comparable stages, instead of everyone.</summary>
    public bool IsRanking => Test is not null || Set is not null;

    internal bool MatchesState(HiringStage stage) =>
        (State is null || IsInState(stage, State.Value)) && (!IsUntold || stage.IsUntold);

    /// <summary>Most interviewees passed a test, which doesn't make them decided in a ranking of interviews.</summary>
    internal bool IsInState(HiringStage stage, StageState state) =>
        stage.State == state && !(Set is not null && stage is TestStage { Decision: Decision.Advance });

    /// <summary>Compares in memory, because SQLite folds case only for English letters.</summary>
    internal bool MatchesSearch(HiringStage stage)
    {
        const CompareOptions Options = CompareOptions.IgnoreCase | CompareOptions.IgnoreNonSpace;
        var text = $"{stage.Name} {stage.Email}";
        return Search.Split(' ', StringSplitOptions.RemoveEmptyEntries)
            .All(word => CultureInfo.InvariantCulture.CompareInfo.IndexOf(text, word, Options) >= 0);
    }
}

/// <summary>The sort order of a team's candidates.</summary>
public enum CandidateOrder
{
    /// <summary>Best first in a ranking. Otherwise by state, and then newest first.</summary>
    Default,

    /// <summary>By name.</summary>
    Name,

    /// <summary>By state.</summary>
    State,

    /// <summary>By the share of a test's points.</summary>
    Test,

    /// <summary>By a test's state and decision.</summary>
    TestDecision,

    /// <summary>By an interview's average recommendation, and then by its share of the points.</summary>
    Interview,

    /// <summary>By an interview's state and decision.</summary>
    InterviewDecision,
}
