using System.Security.Claims;
using Interview.Data.Accounts;
using Interview.Web.Shared.Visitors;
using Microsoft.AspNetCore.Authentication;
using Microsoft.AspNetCore.Identity;

namespace Interview.Web.Accounts.SecondFactors;

/// <summary>
/// Remembers for ten minutes who entered a valid password but still has to set up a second factor. Until they do, they
/// aren't signed in and can't access the account.
/// </summary>
internal sealed class SecondFactorSetup(UserManager<Account> accounts, IHttpContextAccessor context)
{
    public const string Scheme = "second factor";
    public const string Page = "/account/second-factor";

    private const string Stamp = "stamp";

    private HttpContext Context => context.HttpContext!;

    /// <summary>Starts second-factor setup after a valid password.</summary>
    public Task Begin(Account account) => Context.SignInAsync(Scheme, new ClaimsPrincipal(new ClaimsIdentity(
        [new Claim(ClaimTypes.NameIdentifier, account.Id.ToString()), new Claim(Stamp, account.SecurityStamp!)],
        Scheme)));

    /// <summary>
    /// The account whose password was entered, or null if that was too long ago or the account has changed since.
    /// </summary>
    public async Task<Account?> FindAccount()
    {
        var principal = (await Context.AuthenticateAsync(Scheme)).Principal;
        if (principal?.GetVisitorId() is not { } id)
        {
            return null;
        }

        var account = await accounts.FindByIdAsync(id.ToString());
        return account?.SecurityStamp == principal.FindFirstValue(Stamp) ? account : null;
    }

    /// <summary>
    /// The account, if it has no passkey. A stolen password must not be enough to add a factor next to the owner's.
    /// </summary>
    public async Task<Account?> FindAccountWithoutPasskey()
    {
        var account = await FindAccount();
        if (account is null || await HasPasskey(account))
        {
            return null;
        }

        return account;
    }

    /// <summary>Determines whether an account has a passkey.</summary>
    public async Task<bool> HasPasskey(Account account) => (await accounts.GetPasskeysAsync(account)).Count > 0;
}
