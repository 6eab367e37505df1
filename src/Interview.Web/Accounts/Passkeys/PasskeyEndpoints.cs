using System.Buffers.Text;
using Interview.Data.Accounts;
using Interview.Web.Accounts.Forms;
using Interview.Web.Accounts.Logging;
using Interview.Web.Accounts.SecondFactors;
using Interview.Web.Accounts.SigningIn;
using Microsoft.AspNetCore.Identity;
using Microsoft.AspNetCore.Mvc;
using SignInResult = Microsoft.AspNetCore.Identity.SignInResult;

namespace Interview.Web.Accounts.Passkeys;

/// <summary>
/// Endpoints for creating and using passkeys. Each flow takes two POSTs: the first gets a challenge, and the second
/// sends the response.
/// </summary>
internal static class PasskeyEndpoints
{
    public static void MapPasskeys(this IEndpointRouteBuilder routes)
    {
        routes.MapPost("/account/passkeys/ask", GetRequestOptions);
        routes.MapPost("/account/passkeys/sign-in", SignIn);

        var recentlySignedIn = routes.MapGroup("/account/passkeys")
            .RequireAuthorization(SignInClaims.RecentSignInPolicy);
        recentlySignedIn.MapPost("/offer", GetCreationOptions);
        recentlySignedIn.MapPost("/add", Add);
        recentlySignedIn.MapPost("/remove", Remove);
    }

    private static async Task<IResult> GetRequestOptions(AccountSignIn signIn) =>
        TypedResults.Text(await signIn.MakePasskeyRequestOptionsAsync(null), "application/json");

    private static async Task<IResult> SignIn(
        [FromForm] string? credential, [FromForm] string? returnUrl, AccountSignIn signIn)
    {
        var result = await VerifyCredential(credential, async answer =>
            await signIn.PasskeySignInAsync(await PasskeyOwner.WithCurrentOwner(answer, signIn.UserManager)))
            ?? SignInResult.Failed;
        if (result is { Succeeded: false, IsNotAllowed: false })
        {
            signIn.Logger.SignInFailed(account: null, "passkey");
        }

        var next = LocalUrl.GetOrDefault(returnUrl, "/account");
        var reason = signIn.RefusalReason ?? "passkey";
        return TypedResults.LocalRedirect(
            result.Succeeded ? next : $"/account/sign-in?refused={reason}&returnUrl={Uri.EscapeDataString(next)}");
    }

    private static async Task<IResult> GetCreationOptions(
        AccountSignIn signIn, UserManager<Account> accounts, HttpContext context) =>
        await BuildCreationOptions((await accounts.GetUserAsync(context.User))!, signIn);

    /// <summary>Issues a challenge for an account's new passkey.</summary>
    public static async Task<IResult> BuildCreationOptions(Account account, AccountSignIn signIn)
    {
        var name = account.Email ?? "Interview";
        return TypedResults.Text(
            await signIn.MakePasskeyCreationOptionsAsync(
                new() { Id = account.Id.ToString(), Name = name, DisplayName = name }),
            "application/json");
    }

    private static async Task<IResult> Add(
        [FromForm] string? credential, AccountSignIn signIn, UserManager<Account> accounts, HttpContext context)
    {
        await AddToAccount((await accounts.GetUserAsync(context.User))!, credential, signIn);
        return TypedResults.LocalRedirect("/account");
    }

    /// <summary>Adds a passkey to an account. Returns false if the response is invalid or too late.</summary>
    public static async Task<bool> AddToAccount(Account account, string? credential, AccountSignIn signIn)
    {
        var result = await VerifyCredential(credential, signIn.PerformPasskeyAttestationAsync);
        if (result is not { Succeeded: true })
        {
            return false;
        }

        result.Passkey.Name = BrowserName.Describe(signIn.Context.Request.Headers.UserAgent.ToString());
        return (await signIn.UserManager.AddOrUpdatePasskeyAsync(account, result.Passkey)).Succeeded;
    }

    /// <summary>Verifies a response. Returns null if it's missing or its challenge is gone.</summary>
    private static async Task<T?> VerifyCredential<T>(string? credential, Func<string, Task<T>> check)
        where T : class
    {
        if (string.IsNullOrEmpty(credential))
        {
            return null;
        }

        try
        {
            return await check(credential);
        }
        catch (InvalidOperationException)
        {
            // Identity throws this exception if a response arrives after its challenge has expired.
            return null;
        }
    }

    private static async Task<IResult> Remove(
        [FromForm] string? passkey, UserManager<Account> accounts, SecondFactorRule rule, HttpContext context)
    {
        var account = (await accounts.GetUserAsync(context.User))!;
        var canRemove = Base64Url.IsValid(passkey)
            && await accounts.HasOtherSignInMethod(account)
            && !await rule.IsLastFactorRequired(account, accounts);
        if (canRemove)
        {
            await accounts.RemovePasskeyAsync(account, Base64Url.DecodeFromChars(passkey));
        }

        return TypedResults.LocalRedirect("/account");
    }
}
