namespace Interview.Data.Model;

/// <summary>A signed-in browser session. The browser's cookie holds the row's ID.</summary>
internal sealed class SignInRow
{
    public required Guid Id { get; init; }

    public required Guid AccountId { get; init; }

    /// <summary>The account's security stamp at sign-in. A password change replaces it, ending the sign-in.</summary>
    public required string Stamp { get; init; }

    /// <summary>A readable description of the browser, such as <c>Firefox on Linux</c>.</summary>
    public required string Browser { get; init; }

    public required DateTimeOffset At { get; init; }

    public required DateTimeOffset SeenAt { get; init; }

    /// <summary>When the company's provider last confirmed the user, or null if that was at <see cref="At"/>.</summary>
    public DateTimeOffset? RenewedAt { get; init; }

    /// <summary>The provider that verified a company email address, or null for other sign-in methods.</summary>
    public string? Provider { get; init; }

    /// <summary>The verified company email domain in lowercase ASCII, or null for other sign-in methods.</summary>
    public string? Domain { get; init; }
}
