namespace Interview.Data.Mocks;

/// <summary>An earlier version of a mock interview document.</summary>
/// <param name="Number">The number of the change that wrote it.</param>
/// <param name="Until">When the version was overwritten.</param>
public sealed record DocumentVersion(int Number, string Text, DateTimeOffset Until);
