namespace Interview.Data.Teams.Reports;

/// <summary>A candidate in the ranking of an assessment.</summary>
/// <param name="Id">The candidate's id.</param>
/// <param name="Number">The candidate's number.</param>
/// <param name="Name">The name; null before somebody who still has to mark the answers.</param>
/// <param name="Points">The points of all answers that are marked.</param>
/// <param name="Highest">The most points that these answers could have.</param>
/// <param name="LikelyPoints">Where the points would likely settle with more questions like these, or null.</param>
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
    Decision Decision);
