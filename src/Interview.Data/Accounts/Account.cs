using Microsoft.AspNetCore.Identity;

namespace Interview.Data.Accounts;

/// <summary>
/// A registered user's account. It shares the learner's ID, so no data moves when a visitor registers.
/// </summary>
public sealed class Account : IdentityUser<Guid>
{
    /// <summary>Whether the account was granted the operator role. Configuration can name other operators.</summary>
    public bool IsOperator { get; init; }

    /// <summary>When the account was blocked from signing in, or null if it isn't blocked.</summary>
    public DateTimeOffset? BlockedAt { get; init; }

    /// <summary>When the account was last used, to the hour, or null if no use has been recorded.</summary>
    public DateTimeOffset? SeenAt { get; init; }

    /// <summary>Whether a list has the address. Anyone can sign up with any, so only a confirmed one counts.</summary>
    public bool HasConfirmedEmailIn(IEnumerable<string> emails) =>
        EmailConfirmed && emails.Contains(Email, StringComparer.OrdinalIgnoreCase);
}
