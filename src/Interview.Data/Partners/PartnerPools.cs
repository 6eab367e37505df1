using System.Collections.Frozen;
using System.Collections.Immutable;
using Interview.Data.Accounts;

namespace Interview.Data.Partners;

/// <summary>The groups within which the operator allows matching.</summary>
internal static class PartnerPools
{
    /// <summary>Anyone can get an email address at these domains, so they don't identify a company.</summary>
    private static readonly FrozenSet<string> PublicEmailDomains = FrozenSet.Create(
        StringComparer.OrdinalIgnoreCase,
        "gmail.com", "googlemail.com", "outlook.com", "hotmail.com", "live.com", "yahoo.com", "icloud.com", "me.com",
        "aol.com", "proton.me", "protonmail.com", "gmx.com", "gmx.de", "web.de", "mail.ru", "yandex.ru", "qq.com",
        "163.com");

    /// <summary>Returns an account's pools or, if it has none, the reason.</summary>
    public static (ImmutableArray<string> Circles, PartnerAccess Access) GetForAccount(
        PartnerScope scope, Account? account, IEnumerable<Guid> teams) => (scope, account) switch
        {
            (PartnerScope.Off, _) => ([], PartnerAccess.Off),
            (_, null or { BlockedAt: not null }) => ([], PartnerAccess.NoAccount),
            (PartnerScope.Everyone, _) => ([""], PartnerAccess.Open),
            (PartnerScope.Team, _) => teams.Select(team => $"{team}").ToImmutableArray() is [_, ..] all
                ? (all, PartnerAccess.Open)
                : ([], PartnerAccess.NoTeam),
            _ => account.EmailConfirmed && account.NormalizedEmail?.Split('@')[^1] is { } domain
                && !PublicEmailDomains.Contains(domain)
                    ? ([domain], PartnerAccess.Open)
                    : ([], PartnerAccess.NoCompany),
        };
}
