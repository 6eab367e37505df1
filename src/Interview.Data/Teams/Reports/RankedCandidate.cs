using Interview.Data.Teams.Lines;

namespace Interview.Data.Teams.Reports;

/// <summary>A candidate in the ranking of an assessment.</summary>
/// <param name="Id">The candidate's id.</param>
/// <param name="Number">The candidate's number.</param>
/// <param name="Name">The name; null before somebody who still has to mark the answers.</param>
/// <param name="Points">The points of all answers that are marked.</param>
/// <param name="Highest">The most points that these answers could have.</param>
/// <param name="LikelyPoints">The points, give or take their error; or null.</param>
/// <param name="Strongest">The slug of the module with the best share; null where all are equal.</param>
/// <param name="Weakest">The slug of the module with the worst share; null as above.</param>
/// <param name="Reviews">How many members have marked the answers.</param>
/// <param name="NeedsReview">Whether an answer has no mark yet.</param>
/// <param name="Decision">What was decided.</param>
public sealed record RankedCandidate(
    Guid Id,
    int Number,
    string? Name,
    double Points,
    double Highest,
    (double Low, double High)? LikelyPoints,
    string? Strongest,
    string? Weakest,
    int Reviews,
    bool NeedsReview,
    Decision Decision)
{
    /// <summary>Where the score stands beside the line; null without a line, or while an answer has no mark.</summary>
    public ScoreGroup? Group { get; init; }

    /// <summary>The points that the group adds for harder drawn questions than others got; less for easier.</summary>
    public double Adjustment { get; init; }

    /// <summary>Whether every answer has all the marks that it needs.</summary>
    public bool IsFinal { get; init; }

    /// <summary>How many more reviewers the answer needs that lacks most.</summary>
    public int ReviewsMissing { get; init; }

    /// <summary>Whether an answer waits for the reader's own mark.</summary>
    public bool IsForReader { get; init; }

    /// <summary>How many questions were answered.</summary>
    public int Answers { get; init; }

    /// <summary>How long the attempt took.</summary>
    public TimeSpan Took { get; init; }

    /// <summary>Whether the clock ended it.</summary>
    public bool RanOutOfTime { get; init; }

    /// <summary>Whether that was too quick for reading the questions.</summary>
    public bool IsHasty { get; init; }

    /// <summary>The email address; null if the name is hidden, and in shared reports.</summary>
    public string? Email { get; init; }

    /// <summary>The last decision that the candidate was told, or null.</summary>
    public Decision? SentDecision { get; init; }

    /// <summary>Whether the candidate deleted their data, and so needs no decision.</summary>
    public bool HasWithdrawn { get; init; }

    /// <summary>The time that the candidate gets if they continue, or null unless the attempt is reopened.</summary>
    public int? ReopenedMinutes { get; init; }

    /// <summary>Whether there's a decision that the reader can see and the candidate hasn't been told.</summary>
    public bool HasUnsentDecision =>
        Decision != Decision.Open && Decision != SentDecision && !HasWithdrawn && !IsForReader;
}
