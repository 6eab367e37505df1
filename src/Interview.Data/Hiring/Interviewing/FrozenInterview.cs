namespace Interview.Data.Hiring.Interviewing;

/// <summary>An ended interview that has a fixed report instead of a set, scorecards, and a decision.</summary>
/// <param name="Candidate">The ID of the candidate's record.</param>
/// <param name="By">The interviewer's email address, or null if the account was deleted.</param>
/// <param name="StartedAt">When it started, or null if it never did.</param>
public sealed record FrozenInterview(
    Guid Id, Guid Candidate, string? By, DateTimeOffset? StartedAt, FrozenResult Result);
