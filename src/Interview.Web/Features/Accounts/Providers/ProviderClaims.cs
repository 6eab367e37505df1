using System.Security.Claims;

namespace Interview.Web.Features.Accounts.Providers;

/// <summary>Reads what a provider says about somebody.</summary>
internal static class ProviderClaims
{
    /// <summary>Whether the address is verified, as OpenID Connect names it.</summary>
    public const string IsVerified = "email_verified";

    /// <summary>Microsoft Entra ID never says that, but can say that the domain's owner is verified.</summary>
    private const string IsDomainVerified = "xms_edov";

    private const string Email = "email";
    private const string Google = "https://accounts.google.com";
    private const string GoogleOrganization = "hd";

    /// <summary>
    /// The address that the provider has verified; null where it says so of none, names several, or can't know whether
    /// the address still belongs to them.
    /// </summary>
    public static string? VerifiedEmail(this ClaimsPrincipal person)
    {
        var marks = person.Marks();
        return person.Emails() is [var email] && marks.Count > 0 && !marks.Contains(false) && IsCurrent(person, email)
            ? email
            : null;
    }

    /// <summary>Whether the provider names an address without a word on whether it is verified.</summary>
    public static bool LacksVerification(this ClaimsPrincipal person) =>
        person.Emails().Count > 0 && person.Marks().Count == 0;

    private static List<string> Emails(this ClaimsPrincipal person) =>
    [
        .. person.FindAll(claim => claim.Type is Email or ClaimTypes.Email)
            .Select(claim => claim.Value).Distinct(StringComparer.Ordinal),
    ];

    private static List<bool> Marks(this ClaimsPrincipal person) =>
    [
        .. person.FindAll(claim => claim.Type is IsVerified or IsDomainVerified)
            .Select(claim => claim.Value == "1" || (bool.TryParse(claim.Value, out var isVerified) && isVerified)),
    ];

    /// <summary>
    /// Google verifies an address of another mail server only once: former employees keep accounts with their old one.
    /// </summary>
    private static bool IsCurrent(ClaimsPrincipal person, string email) =>
        !person.HasClaim(claim => claim.Issuer == Google)
        || person.HasClaim(claim => claim.Type == GoogleOrganization)
        || email.EndsWith("@gmail.com", StringComparison.OrdinalIgnoreCase);
}
