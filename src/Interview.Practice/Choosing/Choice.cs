namespace Interview.Practice.Choosing;

/// <summary>The question to ask next.</summary>
/// <param name="Question">The question's ID.</param>
/// <param name="Why">The reason for asking the question now.</param>
public sealed record Choice(string Question, Reason Why);
