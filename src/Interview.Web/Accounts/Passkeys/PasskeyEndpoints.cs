using Interview.Data.Accounts;
using Interview.Web.Accounts.SecondFactors;
using Interview.Web.Accounts.SigningIn;

namespace Interview.Web.Accounts.Passkeys;

/// <summary>Issues the challenges that passkeys.js asks for. A <see cref="PasskeyForm"/> posts the response.</summary>
internal static class PasskeyEndpoints
{
    /// <summary>The challenge for signing in.</summary>
    public const string SignInUrl = "/account/passkeys/ask";

    /// <summary>The challenge for a signed-in user's new passkey.</summary>
    public const string CreationUrl = "/account/passkeys/offer";

    /// <summary>The challenge for a user who entered a valid password, and needs a second factor.</summary>
    public const string SetupUrl = $"{SecondFactorSetup.Page}/passkey/offer";

    public static void MapPasskeys(this IEndpointRouteBuilder routes)
    {
        routes.MapPost(SignInUrl, GetRequestOptions);
        routes.MapPost(CreationUrl, GetCreationOptions).RequireAuthorization(SignInClaims.RecentSignInPolicy);
        routes.MapPost(SetupUrl, GetSetupOptions);
    }

    private static async Task<IResult> GetRequestOptions(AccountSignIn signIn) =>
        TypedResults.Text(await signIn.MakePasskeyRequestOptionsAsync(null), "application/json");

    private static async Task<IResult> GetCreationOptions(AccountSignIn signIn, HttpContext context) =>
        await BuildCreationOptions((await signIn.UserManager.GetUserAsync(context.User))!, signIn);

    private static async Task<IResult> GetSetupOptions(SecondFactorSetup setup, AccountSignIn signIn)
    {
        if (await setup.FindAccountWithoutPasskey() is { } account)
        {
            return await BuildCreationOptions(account, signIn);
        }

        return TypedResults.LocalRedirect(SecondFactorSetup.Page);
    }

    private static async Task<IResult> BuildCreationOptions(Account account, AccountSignIn signIn)
    {
        var name = account.Email ?? "Interview";
        return TypedResults.Text(
            await signIn.MakePasskeyCreationOptionsAsync(
                new() { Id = account.Id.ToString(), Name = name, DisplayName = name }),
            "application/json");
    }
}
