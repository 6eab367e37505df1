using System.Collections.Frozen;
using System.Collections.Immutable;
using Interview.Data.Accounts;

namespace Interview.Data.Partners;

/// <summary>The groups within which the operator allows matching.</summary>
internal static class PartnerPools
{
    /// <summary>The name of the one pool that all accounts share when everyone can be matched.</summary>
    private const string SitewidePool = "";

    /// <summary>Anyone can get an email address at these domains, so they don't identify a company.</summary>
    private static readonly FrozenSet<string> PublicEmailDomains = FrozenSet.Create(
        StringComparer.OrdinalIgnoreCase,
        "gmail.com", "googlemail.com", "outlook.com", "hotmail.com", "live.com", "yahoo.com", "icloud.com", "me.com",
        "aol.com", "proton.me", "protonmail.com", "gmx.com", "gmx.de", "web.de", "mail.ru", "yandex.ru", "qq.com",
        "163.com");

    /// <summary>Returns an account's pools or, if it has none, the reason.</summary>
    public static (ImmutableArray<string> Circles, PartnerAccess Access) GetForAccount(
        PartnerScope scope, Account? account, IEnumerable<Guid> teams)
    {
        if (scope == PartnerScope.Off)
        {
            return ([], PartnerAccess.Off);
        }

        if (account is null || account.BlockedAt is not null)
        {
            return ([], PartnerAccess.NoAccount);
        }

        if (scope == PartnerScope.Everyone)
        {
            return ([SitewidePool], PartnerAccess.Open);
        }

        if (scope == PartnerScope.Team)
        {
            var teamIds = teams.Select(team => $"{team}").ToImmutableArray();
            return (teamIds, teamIds.IsEmpty ? PartnerAccess.NoTeam : PartnerAccess.Open);
        }

        var domain = account.NormalizedEmail?.Split('@')[^1];
        if (!account.EmailConfirmed || domain is null || PublicEmailDomains.Contains(domain))
        {
            return ([], PartnerAccess.NoCompany);
        }

        return ([domain], PartnerAccess.Open);
    }
}
