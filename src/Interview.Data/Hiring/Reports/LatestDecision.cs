namespace Interview.Data.Hiring.Reports;

/// <summary>A person's latest decision for one role. It's open only if no stage has a decision.</summary>
/// <param name="InterviewId">The interview that it was made on, or null for the test.</param>
/// <param name="InterviewTitle">The title of that interview's set, or null for the test.</param>
/// <param name="SentDecision">The last decision that the person was told, about any of the role's stages.</param>
internal sealed record LatestDecision(
    Decision Decision, Guid? InterviewId, string? InterviewTitle, Decision? SentDecision);
