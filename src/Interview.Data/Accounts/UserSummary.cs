namespace Interview.Data.Accounts;

/// <summary>An account as operators see it.</summary>
/// <param name="CreatedAt">The time of the user's first activity.</param>
/// <param name="SeenAt">When it was last in use, to the hour; null if that isn't known.</param>
/// <param name="Passkeys">The number of passkeys.</param>
/// <param name="Providers">The names of the linked sign-in providers.</param>
public sealed record UserSummary(
    Account Account, DateTimeOffset CreatedAt, DateTimeOffset? SeenAt, int Passkeys, IReadOnlyList<string> Providers);
