using System.Security.Claims;
using Interview.Web.Accounts.Forms;

namespace Interview.Web.Accounts.Providers;

/// <summary>Reads user claims from an identity provider.</summary>
internal static class ProviderClaims
{
    /// <summary>The OpenID Connect claim for a verified email address.</summary>
    public const string EmailVerifiedClaim = "email_verified";

    /// <summary>
    /// Microsoft Entra ID never reports a verified address, but can report that the domain's owner is verified.
    /// </summary>
    private const string DomainVerifiedClaim = "xms_edov";

    private const string Email = "email";
    private const string GoogleIssuer = "https://accounts.google.com";
    private const string GoogleHostedDomainClaim = "hd";

    /// <summary>
    /// The email address that the provider verified. Null if it verified none, sent several, or can't know whether the
    /// user still owns it.
    /// </summary>
    public static string? FindVerifiedEmail(this ClaimsPrincipal person)
    {
        if (person.ListEmails() is not [var email])
        {
            return null;
        }

        var flags = person.ListVerificationFlags();
        var isVerified = flags.Count > 0 && !flags.Contains(false);
        return isVerified && IsCurrent(person, email) ? email : null;
    }

    /// <summary>Determines whether the provider sent an email address without a verification claim.</summary>
    public static bool LacksVerifiedClaim(this ClaimsPrincipal person) =>
        person.HasEmail() && person.ListVerificationFlags().Count == 0;

    /// <summary>Whether the provider sends an email address, verified or not.</summary>
    public static bool HasEmail(this ClaimsPrincipal person) => person.ListEmails().Count > 0;

    /// <summary>Returns a principal with only the user's ID at the provider and their verified email address.</summary>
    /// <remarks>It's stored in a cookie, and claims such as groups can exceed a proxy's limit for headers.</remarks>
    public static ClaimsPrincipal WithEssentialClaims(this ClaimsPrincipal person)
    {
        var identity = new ClaimsIdentity(person.Identity?.AuthenticationType);
        var id = person.FindFirstValue(ClaimTypes.NameIdentifier) ?? person.FindFirstValue("sub");
        if (id is not null)
        {
            identity.AddClaim(new Claim(ClaimTypes.NameIdentifier, id));
        }

        if (person.FindVerifiedEmail() is { Length: <= EmailAddress.MaxLength } email)
        {
            identity.AddClaim(new Claim(Email, email));
            identity.AddClaim(new Claim(EmailVerifiedClaim, bool.TrueString));
        }

        return new ClaimsPrincipal(identity);
    }

    private static List<string> ListEmails(this ClaimsPrincipal person) =>
    [
        .. person.FindAll(claim => claim.Type is Email or ClaimTypes.Email)
            .Select(claim => claim.Value).Distinct(StringComparer.Ordinal),
    ];

    private static List<bool> ListVerificationFlags(this ClaimsPrincipal person) =>
    [
        .. person.FindAll(claim => claim.Type is EmailVerifiedClaim or DomainVerifiedClaim)
            .Select(claim => claim.Value == "1" || (bool.TryParse(claim.Value, out var isVerified) && isVerified)),
    ];

    /// <summary>
    /// Determines whether the user still owns the address. Google verifies an external address only once, so former
    /// employees keep accounts with their old address.
    /// </summary>
    private static bool IsCurrent(ClaimsPrincipal person, string email) =>
        !person.HasClaim(claim => claim.Issuer == GoogleIssuer)
        || person.HasClaim(claim => claim.Type == GoogleHostedDomainClaim)
        || email.EndsWith("@gmail.com", StringComparison.OrdinalIgnoreCase);
}
