namespace Interview.Data.Teams.Members;

/// <summary>An entry of the audit log.</summary>
/// <param name="At">When.</param>
/// <param name="By">The address of the member, or the name of the key; null where the account is gone.</param>
/// <param name="Act">What was done.</param>
/// <param name="Subject">The id of what it was done to.</param>
/// <param name="Detail">What changed, in a few words; may be empty.</param>
public sealed record AuditEntry(DateTimeOffset At, string? By, TeamAct Act, Guid Subject, string Detail);
