using System.Globalization;
using System.Security.Claims;

namespace Interview.Web.Accounts.SigningIn;

/// <summary>The claims in an account's cookie.</summary>
internal static class SignInClaims
{
    /// <summary>The policy for actions that shouldn't be possible from an unattended browser.</summary>
    public const string RecentSignInPolicy = "signed in recently";

    // RFC 8176 and ASP.NET Core Identity use "amr" for authentication methods, and "mfa" for multiple factors.
    private const string Method = "amr";
    private const string MultiFactor = "mfa";

    private const string Company = "company";
    private const string CompanyProvider = "provider";

    private static readonly TimeSpan MaxRecentAge = TimeSpan.FromMinutes(15);

    /// <summary>The cookie's sign-in ID, or null for a visitor.</summary>
    public static Guid? GetSignInId(this ClaimsPrincipal user) =>
        Guid.TryParse(user.FindFirstValue(ClaimTypes.Sid), out var id) ? id : null;

    /// <summary>Creates the claim that a user passed two factors.</summary>
    public static Claim CreateMfaClaim() => new(Method, MultiFactor);

    /// <summary>Whether a claim says that the user passed two factors.</summary>
    public static bool IsMfaClaim(Claim claim) => claim is { Type: Method, Value: MultiFactor };

    /// <summary>Whether the sign-in took more than a password.</summary>
    public static bool HasBothFactors(this ClaimsPrincipal user) => user.HasClaim(Method, MultiFactor);

    /// <summary>Marks a session that began at the company's provider.</summary>
    public static Claim CreateCompanyClaim() => new(Method, Company);

    /// <summary>Whether the session began at the company's provider.</summary>
    public static bool HasCompanyClaim(this ClaimsPrincipal user) => user.HasClaim(Method, Company);

    /// <summary>Names the company's provider at which a session began.</summary>
    public static Claim CreateProviderClaim(string provider) => new(CompanyProvider, provider);

    /// <summary>The company's provider at which the session began, or null if the cookie names none.</summary>
    public static string? FindCompanyProvider(this ClaimsPrincipal user) => user.FindFirstValue(CompanyProvider);

    /// <summary>Determines whether the user authenticated within the last 15 minutes.</summary>
    public static bool IsSignedInRecently(this ClaimsPrincipal user, TimeProvider time) =>
        long.TryParse(
            user.FindFirstValue(ClaimTypes.AuthenticationInstant), CultureInfo.InvariantCulture, out var seconds)
        && time.GetUtcNow() - DateTimeOffset.FromUnixTimeSeconds(seconds) < MaxRecentAge;
}
