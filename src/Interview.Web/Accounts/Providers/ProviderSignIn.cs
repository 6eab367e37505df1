using Interview.Data.Accounts;
using Interview.Web.Accounts.Access;
using Interview.Web.Accounts.Forms;
using Interview.Web.Accounts.Merging;
using Interview.Web.Accounts.Registering;
using Interview.Web.Accounts.SigningIn;
using Interview.Web.Shared.Visitors;
using Microsoft.AspNetCore.Authentication;
using Microsoft.AspNetCore.Identity;

namespace Interview.Web.Accounts.Providers;

/// <summary>
/// Completes a sign-in after an identity provider authenticates a user. Accounts are matched by the provider's user ID,
/// never by email address.
/// </summary>
internal sealed class ProviderSignIn(
    UserManager<Account> accounts,
    AccountSignIn signIn,
    Registration registration,
    SignUpRule signUp,
    AccountMerge merge,
    ProviderFailureLog failures,
    IHttpContextAccessor context)
{
    public const string Page = "/account/provider";

    /// <summary>The provider's response from the last ten minutes, or null.</summary>
    public Task<ExternalLoginInfo?> FindLoginInfo() => signIn.GetExternalLoginInfoAsync();

    /// <summary>Decides what to do with the provider's response.</summary>
    /// <param name="next">The local return URL.</param>
    public async Task<ProviderStep> GetNextStep(ExternalLoginInfo info, string next)
    {
        var user = context.HttpContext!.User;
        if (await accounts.FindByLoginAsync(info.LoginProvider, info.ProviderKey) is { } owner)
        {
            // Switching accounts would surprise a user who meant to link the provider.
            var wouldSwitchAccounts = user.GetSignInId() is not null && owner.Id != user.GetVisitorId();
            if (wouldSwitchAccounts && !await merge.IsSecondSignIn(next))
            {
                return ProviderStep.BelongsToAnother;
            }

            return ProviderStep.SignIn;
        }

        if (user.GetSignInId() is not null)
        {
            return ProviderStep.Connect;
        }

        var step = await GetStepForUnknownLogin(info);
        if (step == ProviderStep.Refused)
        {
            failures.Record(info.LoginProvider, DescribeRefusal(info));
        }

        return step;
    }

    /// <summary>Signs in to the linked account. A second factor may still be required.</summary>
    /// <returns>Why the sign-in wasn't allowed, as <see cref="SignInErrors"/> names it, or null.</returns>
    public async Task<string?> SignIn(ExternalLoginInfo info)
    {
        var result = await signIn.ExternalLoginSignInAsync(info.LoginProvider, info.ProviderKey, isPersistent: true);
        if (signIn.RefusalReason is { } reason)
        {
            failures.Record(info.LoginProvider, reason == "blocked" ? "The user is blocked." : DescribeRefusal(info));
        }

        // Keep the provider's response until after the second factor: it determines which teams the account joins.
        if (!result.RequiresTwoFactor)
        {
            await ClearExternalCookie();
        }

        return signIn.RefusalReason;
    }

    /// <summary>
    /// Creates an account for the visitor and links it to the provider. A verified email address that isn't taken is
    /// saved too, because it identifies the user to teammates.
    /// </summary>
    public async Task<Result<Done>> Create(ExternalLoginInfo info)
    {
        var step = await GetStepForUnknownLogin(info);
        if (step is not (ProviderStep.Create or ProviderStep.Claimed))
        {
            return Registration.Refused;
        }

        var email = step == ProviderStep.Create ? FindEmail(info) : null;
        var learner = await registration.GetOrCreateVisitor();
        var account = new Account { Id = learner, Email = email, EmailConfirmed = email is not null };
        var result = await accounts.CreateAsync(account);
        if (!result.Succeeded)
        {
            return result.ToResult();
        }

        return await Connect(account, info);
    }

    /// <summary>Links the external login to the signed-in account.</summary>
    public async Task<Result<Done>> Connect(ExternalLoginInfo info)
    {
        var account = (await accounts.GetUserAsync(context.HttpContext!.User))!;
        return await Connect(account, info);
    }

    private static string? FindEmail(ExternalLoginInfo info) => EmailAddress.Parse(info.Principal.FindVerifiedEmail());

    private string DescribeRefusal(ExternalLoginInfo info)
    {
        if (!signUp.Providers.Contains(info.LoginProvider, StringComparer.Ordinal))
        {
            return "Site:SignUp doesn't allow this provider.";
        }

        return FindEmail(info) is null
            ? "Site:SignUp requires a verified email address, and the provider sent none."
            : "Site:SignUp doesn't allow the domain of the user's email address.";
    }

    private async Task<ProviderStep> GetStepForUnknownLogin(ExternalLoginInfo info)
    {
        var email = FindEmail(info);
        var isAllowed = signUp.Allows(info.LoginProvider, email);
        var emailOwner = email is null ? null : await accounts.FindByEmailAsync(email);
        if (emailOwner is null)
        {
            return isAllowed ? ProviderStep.Create : ProviderStep.Refused;
        }

        var isUnconfirmedClaim = emailOwner is { EmailConfirmed: false, BlockedAt: null };
        return isAllowed && isUnconfirmedClaim ? ProviderStep.Claimed : ProviderStep.Taken;
    }

    private async Task<Result<Done>> Connect(Account account, ExternalLoginInfo info)
    {
        var result = await accounts.AddLoginAsync(account, info);
        if (result.Succeeded)
        {
            await signIn.SignInAsync(account, isPersistent: true, info.LoginProvider);
            await ClearExternalCookie();
        }

        return result.ToResult();
    }

    private Task ClearExternalCookie() => context.HttpContext!.SignOutAsync(IdentityConstants.ExternalScheme);
}
