namespace Interview.Data.Accounts;

/// <summary>An account as operators see it.</summary>
/// <param name="Account">The account.</param>
/// <param name="CreatedAt">When its owner first did something here.</param>
/// <param name="SeenAt">When it was last in use, to the hour; null if that isn't known.</param>
/// <param name="Passkeys">How many passkeys it has.</param>
/// <param name="Providers">The names of the providers that it's connected to.</param>
public sealed record UserSummary(
    Account Account, DateTimeOffset CreatedAt, DateTimeOffset? SeenAt, int Passkeys, IReadOnlyList<string> Providers);
