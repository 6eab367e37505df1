namespace Interview.Data.Accounts;

/// <summary>An entry in an account's audit log.</summary>
/// <param name="By">The account that did it; null for a command on the server.</param>
/// <param name="ByEmail">The address of that account, if it still exists and has one.</param>
public sealed record UserActionEntry(UserAction Action, DateTimeOffset At, Guid? By, string? ByEmail);
