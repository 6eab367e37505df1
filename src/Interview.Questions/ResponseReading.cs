namespace Interview.Questions;

/// <summary>The result of parsing a submitted answer: either a canonical response or an error message.</summary>
/// <param name="Response">The response in the canonical form of its kind, or null.</param>
/// <param name="Problem">What is wrong and what to do, as a sentence for the learner, or null.</param>
public sealed record ResponseReading(string? Response, string? Problem);
