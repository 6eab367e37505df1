namespace Interview.Data.Accounts;

/// <summary>Something that was done to an account.</summary>
/// <param name="Act">What.</param>
/// <param name="At">When.</param>
/// <param name="By">The account that did it; null for a command on the server.</param>
/// <param name="ByEmail">The address of that account, if it still exists and has one.</param>
public sealed record UserActEntry(UserAct Act, DateTimeOffset At, Guid? By, string? ByEmail);
