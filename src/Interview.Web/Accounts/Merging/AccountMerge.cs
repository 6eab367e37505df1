using System.Security.Claims;
using Interview.Data.Accounts;
using Interview.Web.Accounts.Logging;
using Interview.Web.Accounts.SigningIn;
using Interview.Web.Shared.Visitors;
using Microsoft.AspNetCore.Authentication;
using Microsoft.AspNetCore.Identity;

namespace Interview.Web.Accounts.Merging;

/// <summary>
/// Merges two accounts that are signed in to, one after the other, in the same browser. A cookie remembers the first
/// sign-in for ten minutes, so the second one can be of any kind, with all of its factors.
/// </summary>
internal sealed class AccountMerge(
    AccountMerges merges,
    IFinishedDayKeeper finishedDay,
    UserDirectory users,
    UserManager<Account> accounts,
    AccountSignIn signIn,
    CookieValidator cookieValidator,
    IHttpContextAccessor context,
    ILogger<AccountMerge> log)
{
    public const string Scheme = "merge";
    public const string ConfirmPage = "/account/merge/confirm";

    private HttpContext Context => context.HttpContext!;

    /// <summary>Starts a merge by storing the current sign-in in a cookie.</summary>
    public Task Begin() =>
        Context.SignInAsync(Scheme, new ClaimsPrincipal(new ClaimsIdentity(Context.User.Claims, Scheme)));

    /// <summary>Deletes the merge cookie.</summary>
    public Task End() => Context.SignOutAsync(Scheme);

    /// <summary>Whether a sign-in that leads to this page is the second one of a merge.</summary>
    public async Task<bool> IsSecondSignIn(string next) =>
        next == ConfirmPage && await FindFirstPrincipal() is not null;

    /// <summary>The first and second accounts. Empty unless the user has signed in to both.</summary>
    public async Task<IReadOnlyList<UserSummary>> ListAccounts()
    {
        var first = await FindFirstPrincipal();
        if (first is null
            || first.GetVisitorId() == Context.User.GetVisitorId()
            || !await cookieValidator.IsValid(first))
        {
            return [];
        }

        var firstUser = await users.Find(first.GetVisitorId()!.Value);
        if (firstUser is null)
        {
            return [];
        }

        var secondUser = await users.Find(Context.User.GetVisitorId()!.Value);
        return secondUser is null ? [] : [firstUser, secondUser];
    }

    /// <summary>Merges both accounts into the given one and signs in to it, unless a sign-in has ended.</summary>
    public async Task<Result<Done>> MergeInto(Guid account)
    {
        if (await FindFirstPrincipal() is not { } first)
        {
            return new AccountRefusal.NotSignedIn();
        }

        var keepsFirst = first.GetVisitorId() == account;
        var kept = keepsFirst ? first : Context.User;
        var other = keepsFirst ? Context.User : first;
        if (kept.GetVisitorId() != account)
        {
            return new Refusal.NotFound();
        }

        var result = await finishedDay.Merge(
            account, other.GetVisitorId(), () => merges.Merge(GetSignIn(kept), GetSignIn(other)));
        if (result is not Done)
        {
            return result;
        }

        log.AccountsMerged(other.GetVisitorId()!.Value, account);
        cookieValidator.Invalidate(other.GetVisitorId());
        await End();
        await signIn.SignInWithClaimsAsync(
            (await accounts.FindByIdAsync(account.ToString()))!,
            isPersistent: true,
            kept.HasBothFactors() ? [SignInClaims.CreateMfaClaim()] : []);
        return result;
    }

    private static (Guid Account, Guid SignIn) GetSignIn(ClaimsPrincipal user) =>
        (user.GetVisitorId()!.Value, user.GetSignInId()!.Value);

    private async Task<ClaimsPrincipal?> FindFirstPrincipal() => (await Context.AuthenticateAsync(Scheme)).Principal;
}
