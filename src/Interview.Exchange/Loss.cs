namespace Interview.Exchange;

/// <summary>Content that was dropped because the export format doesn't support it.</summary>
/// <param name="Question">The question's id, or its title where it has none.</param>
/// <param name="What">The lost feature, such as <c>names</c>, or a phrase saying why the question was skipped.</param>
/// <param name="IsLeftOut">Whether the whole question is missing.</param>
public sealed record Loss(string Question, string What, bool IsLeftOut);
