using Microsoft.AspNetCore.Identity;

namespace Interview.Data.Accounts;

/// <summary>
/// What lets a learner come back from any browser. Its id is the learner's, so nothing moves when a visitor registers.
/// </summary>
public sealed class Account : IdentityUser<Guid>
{
    /// <summary>Whether it was made an operator. The settings can name more.</summary>
    public bool IsOperator { get; init; }

    /// <summary>Since when it can't sign in, or null.</summary>
    public DateTimeOffset? BlockedAt { get; init; }

    /// <summary>When it was last in use, to the hour; null if no sign-in has noted that yet.</summary>
    public DateTimeOffset? SeenAt { get; init; }
}
