using System.Security.Claims;
using Interview.Data.Accounts;
using Interview.Web.Shared.Visitors;

namespace Interview.Web.Accounts.SigningIn;

/// <summary>Ends sign-ins.</summary>
internal sealed class AccountSignOut(SignIns signIns, AccountSignIn signIn, CookieValidator cookies)
{
    /// <summary>The name of the account page's form that signs this browser out.</summary>
    public const string FormName = "sign-out";

    /// <summary>Ends the sign-in that a cookie names, and removes the cookie.</summary>
    public async Task EndCurrent(ClaimsPrincipal user)
    {
        await End(user.GetVisitorId()!.Value, user.GetSignInId()!.Value);
        await signIn.SignOutAsync();
    }

    /// <summary>Ends one of an account's sign-ins.</summary>
    public async Task End(Guid account, Guid id)
    {
        await signIns.End(account, id);
        cookies.Invalidate(account);
    }

    /// <summary>Ends all of an account's sign-ins, and removes this browser's cookie.</summary>
    public async Task EndAll(Account account)
    {
        await signIn.UserManager.UpdateSecurityStampAsync(account);
        cookies.Invalidate(account.Id);
        await signIn.SignOutAsync();
    }
}
