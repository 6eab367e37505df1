using System.Globalization;
using Interview.Data.Teams.Reports;

namespace Interview.Data.Teams.Rounds;

/// <summary>Selects a page of a team's candidates.</summary>
public sealed record CandidateQuery
{
    /// <summary>The test whose candidates are ranked, if any.</summary>
    public Guid? Test { get; init; }

    /// <summary>The set whose interviews are ranked, if any.</summary>
    public Guid? Set { get; init; }

    /// <summary>The stage that one of a candidate's rounds must be in, if any.</summary>
    public RoundStage? Stage { get; init; }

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

    /// <summary>Whether it lists comparable rounds, instead of everyone.</summary>
    public bool IsRanking => Test is not null || Set is not null;

    internal bool MatchesStage(CandidateRound round) =>
        (Stage is null || IsInStage(round, Stage.Value)) && (!IsUntold || round.IsUntold);

    /// <summary>Most interviewees passed a test, which doesn't make them decided in a ranking of interviews.</summary>
    internal bool IsInStage(CandidateRound round, RoundStage stage) =>
        round.Stage == stage && !(Set is not null && round is TestRound { Decision: Decision.Advance });

    /// <summary>Compares in memory, because SQLite folds case only for English letters.</summary>
    internal bool MatchesSearch(CandidateRound round)
    {
        const CompareOptions Options = CompareOptions.IgnoreCase | CompareOptions.IgnoreNonSpace;
        var text = $"{round.Name} {round.Email}";
        return Search.Split(' ', StringSplitOptions.RemoveEmptyEntries)
            .All(word => CultureInfo.InvariantCulture.CompareInfo.IndexOf(text, word, Options) >= 0);
    }
}

/// <summary>The sort order of a team's candidates.</summary>
public enum CandidateOrder
{
    /// <summary>Best first in a ranking. Otherwise by stage, and then newest first.</summary>
    Default,

    /// <summary>By name.</summary>
    Name,

    /// <summary>By stage.</summary>
    Stage,

    /// <summary>By the share of a test's points.</summary>
    Test,

    /// <summary>By a test's stage and decision.</summary>
    TestDecision,

    /// <summary>By an interview's average recommendation, and then by its share of the points.</summary>
    Interview,

    /// <summary>By an interview's stage and decision.</summary>
    InterviewDecision,
}
