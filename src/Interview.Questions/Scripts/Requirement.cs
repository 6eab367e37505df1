namespace Interview.Questions.Scripts;

/// <summary>A fact about a mock's task, under a short heading such as "Peaks".</summary>
public sealed record Requirement(string Name, string Text);
