using System.Security.Claims;
using Interview.Data.Accounts;
using Interview.Web.Accounts.SigningIn;
using Microsoft.AspNetCore.Identity;

namespace Interview.Web.Site.Curating;

/// <summary>
/// Decides who can read and close reports: accounts whose confirmed addresses are in <c>Site:Curators</c>. A local
/// development instance needs no list.
/// </summary>
internal sealed class CuratorAuthorizer(
    IConfiguration configuration, IHostEnvironment environment, UserManager<Account> accounts)
{
    private static readonly char[] Separators = [',', ';', ' '];

    /// <summary>Lists the configured email addresses.</summary>
    public static string[] ListEmails(IConfiguration configuration) =>
        configuration["Site:Curators"]?.Split(Separators, StringSplitOptions.RemoveEmptyEntries) ?? [];

    /// <summary>Whether a user is a curator.</summary>
    public async Task<bool> IsCurator(ClaimsPrincipal user)
    {
        var curatorEmails = ListEmails(configuration);
        if (curatorEmails.Length == 0)
        {
            return environment.IsDevelopment();
        }

        if (user.GetSignInId() is null)
        {
            return false;
        }

        return await accounts.GetUserAsync(user) is { } account && account.HasConfirmedEmailIn(curatorEmails);
    }
}
