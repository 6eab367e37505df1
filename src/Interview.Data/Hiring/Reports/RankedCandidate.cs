using Interview.Data.Hiring.PassingScores;

namespace Interview.Data.Hiring.Reports;

/// <summary>A candidate in the ranking of an assessment.</summary>
/// <param name="Id">The candidate's id.</param>
/// <param name="Number">The candidate's number.</param>
/// <param name="Name">The name, or null if it's hidden from a member who still has to grade the answers.</param>
/// <param name="Points">The total points earned on graded answers.</param>
/// <param name="Highest">The maximum points available on graded answers.</param>
/// <param name="LikelyPoints">The likely range of the points, given the margin of error, or null if unknown.</param>
/// <param name="Strongest">The slug of the highest-scoring subject, or null if all are equal.</param>
/// <param name="Weakest">The slug of the lowest-scoring subject, or null if all are equal.</param>
/// <param name="Reviews">The number of members who have reviewed the answers.</param>
/// <param name="NeedsReview">Whether any answer is still ungraded.</param>
/// <param name="Decision">The decision on the test, until <see cref="LatestDecisions"/> has replaced it.</param>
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
    /// <summary>The position relative to the passing score, or null if there's none or an answer is ungraded.</summary>
    public ScoreGroup? Group { get; init; }

    /// <summary>
    /// The points added when computing <see cref="Group"/> for a harder draw; negative for an easier one.
    /// </summary>
    public double Adjustment { get; init; }

    /// <summary>Whether every answer has all of its required grades.</summary>
    public bool IsFinal { get; init; }

    /// <summary>The largest number of additional grades that any answer needs.</summary>
    public int ReviewsMissing { get; init; }

    /// <summary>Whether the current user still has to grade one of the answers.</summary>
    public bool IsForReader { get; init; }

    /// <summary>Whether the current user owes a scorecard for the candidate, and so can't see the decision.</summary>
    public bool NeedsScorecard { get; init; }

    /// <summary>The number of questions answered.</summary>
    public int Answers { get; init; }

    /// <summary>How long the attempt took.</summary>
    public TimeSpan Took { get; init; }

    /// <summary>Whether the attempt ended because time ran out.</summary>
    public bool RanOutOfTime { get; init; }

    /// <summary>Whether the attempt was too fast for the candidate to have read the questions.</summary>
    public bool IsHasty { get; init; }

    /// <summary>The email address; null if the name is hidden, and in shared reports.</summary>
    public string? Email { get; init; }

    /// <summary>The title of the interview that the decision was made on, or null for the test.</summary>
    public string? DecidedInterview { get; init; }

    /// <summary>The last decision sent to the candidate, if any.</summary>
    public Decision? SentDecision { get; init; }

    /// <summary>Whether the candidate deleted their data, and so needs no decision.</summary>
    public bool HasWithdrawn { get; init; }

    /// <summary>The time that the candidate gets if they continue, or null unless the attempt is reopened.</summary>
    public int? ReopenedMinutes { get; init; }
}
