namespace Interview.Practice.Choosing;

/// <summary>A question that may be asked next.</summary>
/// <param name="Question">The question's ID.</param>
/// <param name="Topic">Its topic's slug.</param>
public sealed record Candidate(string Question, string Topic);
