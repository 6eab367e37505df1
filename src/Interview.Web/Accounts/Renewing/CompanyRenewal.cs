using System.Security.Claims;
using Interview.Data.Accounts;
using Interview.Web.Accounts.Access;
using Interview.Web.Accounts.Logging;
using Interview.Web.Accounts.Providers;
using Interview.Web.Accounts.SigningIn;
using Interview.Web.Shared.Visitors;
using Microsoft.AspNetCore.Authentication;
using Microsoft.AspNetCore.Authentication.OpenIdConnect;
using Microsoft.AspNetCore.Identity;
using Microsoft.IdentityModel.Protocols.OpenIdConnect;

namespace Interview.Web.Accounts.Renewing;

/// <summary>Asks the company's provider whether a signed-in user is still signed in there.</summary>
/// <remarks>
/// A renewal keeps the sign-in's ID and cookie, so the user's other tabs go on. It doesn't count as a recent sign-in,
/// because the user did nothing.
/// </remarks>
internal sealed class CompanyRenewal(
    UserManager<Account> accounts,
    SignIns signIns,
    CookieValidator validator,
    CompanySignInRule rule,
    ProviderEmailSync emailSync,
    TimeProvider time,
    ILogger<CompanyRenewal> log)
{
    private const string AccountKey = "renewed account";
    private const string SignInKey = "renewed sign-in";
    private const string ReturnUrlKey = "return URL";

    /// <summary>Whether a provider's response belongs to a renewal.</summary>
    public static bool IsRenewal(AuthenticationProperties? request) => request?.Items.ContainsKey(SignInKey) == true;

    /// <summary>Creates the request to the provider, which has to answer it without showing a page.</summary>
    public static AuthenticationProperties CreateRequest(CompanySession session, string returnUrl) =>
        new OpenIdConnectChallengeProperties
        {
            Prompt = OpenIdConnectPrompt.None,
            Items =
            {
                [AccountKey] = $"{session.User.GetVisitorId()}",
                [SignInKey] = $"{session.User.GetSignInId()}",
                [ReturnUrlKey] = returnUrl,
            },
        };

    /// <summary>Returns the provider to ask, or null if the account is no longer connected to the company's.</summary>
    public async Task<string?> FindProvider(CompanySession session)
    {
        if (await accounts.GetUserAsync(session.User) is not { } account)
        {
            return null;
        }

        // A cookie of release 1.4.0 or earlier doesn't name its provider.
        var providers = (await accounts.GetLoginsAsync(account))
            .Select(login => login.LoginProvider).Where(rule.AllowsProvider).ToList();
        return providers.Find(name => name == session.User.FindCompanyProvider()) ?? providers.FirstOrDefault();
    }

    /// <summary>Renews the sign-in if the provider names the account's owner, and returns the next URL.</summary>
    public async Task<string> Complete(AuthenticationProperties request, string provider, ClaimsPrincipal person)
    {
        var key = person.FindFirstValue(ClaimTypes.NameIdentifier) ?? "";
        var login = new ExternalLoginInfo(person, provider, key, provider);
        var owner = await accounts.FindByLoginAsync(provider, key);
        if (owner?.Id != GetId(request, AccountKey) || !rule.IsCompanyLogin(login))
        {
            return await End(request);
        }

        await emailSync.Update(owner, login);
        await signIns.SetRenewalTime(GetId(request, SignInKey), time.GetUtcNow());
        validator.Invalidate(owner.Id);
        return request.Items[ReturnUrlKey]!;
    }

    /// <summary>Signs out a user whom the provider didn't confirm, and returns the next URL.</summary>
    public async Task<string> End(AuthenticationProperties request)
    {
        var account = GetId(request, AccountKey);
        var signIn = GetId(request, SignInKey);
        await signIns.End(account, signIn);
        validator.Invalidate(account);
        log.SignInNotRenewed(account, signIn);
        return GetSignInUrl("expired", request);
    }

    /// <summary>Returns the next URL if the provider is down. Only an overdue sign-in has to stop.</summary>
    public async Task<string> Postpone(AuthenticationProperties request)
    {
        var renewedAt = await signIns.FindRenewalTime(GetId(request, AccountKey), GetId(request, SignInKey));
        var canGoOn = renewedAt + CompanySession.MaxAge > time.GetUtcNow();
        return canGoOn ? request.Items[ReturnUrlKey]! : GetSignInUrl("provider", request);
    }

    private static Guid GetId(AuthenticationProperties request, string key) => Guid.Parse(request.Items[key]!);

    private static string GetSignInUrl(string reason, AuthenticationProperties request) =>
        $"/account/sign-in?refused={reason}&returnUrl={Uri.EscapeDataString(request.Items[ReturnUrlKey]!)}";
}
