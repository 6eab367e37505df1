namespace Interview.Data;

/// <summary>When a database was created.</summary>
/// <param name="IsUnused">Whether no one has saved anything in it since.</param>
public sealed record DatabaseCreation(DateTimeOffset At, bool IsUnused);
