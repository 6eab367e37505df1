namespace Interview.Data.Results;

/// <summary>The value of a command that has none. Its change is committed, or was already in effect.</summary>
public sealed record Done;
