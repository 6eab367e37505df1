using System.Security.Claims;

namespace Interview.Web.Accounts.Renewing;

/// <summary>
/// A sign-in that has to go back through the company's provider every day. It's a feature of each request that has
/// such a cookie, even if the sign-in is overdue, so that the request has no user.
/// </summary>
/// <param name="User">The cookie's claims.</param>
/// <param name="RenewedAt">When the provider last confirmed the user.</param>
internal sealed record CompanySession(ClaimsPrincipal User, DateTimeOffset RenewedAt)
{
    /// <summary>For how long a sign-in works without its provider.</summary>
    public static readonly TimeSpan MaxAge = TimeSpan.FromHours(36);

    /// <summary>For how long after its start an exam or an interview can put off a renewal.</summary>
    public static readonly TimeSpan MaxActivityLength = TimeSpan.FromHours(6);

    /// <summary>From this time, opening a page leads through the provider.</summary>
    public DateTimeOffset DueAt => RenewedAt.AddHours(24);

    /// <summary>From this time, nothing works until the provider has confirmed the user, even in an open tab.</summary>
    public DateTimeOffset OverdueAt => RenewedAt + MaxAge;
}
