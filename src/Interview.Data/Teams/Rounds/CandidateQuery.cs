using System.Globalization;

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

    /// <summary>The one-based page number. A number that's too high selects the last page.</summary>
    public int Page { get; init; } = 1;

    /// <summary>Whether it lists comparable rounds, instead of everyone.</summary>
    public bool IsRanking => Test is not null || Set is not null;

    internal bool MatchesStage(CandidateRound round) =>
        (Stage is null || round.Stage == Stage) && (!IsUntold || round.IsUntold);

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
}
