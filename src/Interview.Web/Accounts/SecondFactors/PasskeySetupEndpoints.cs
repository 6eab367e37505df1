using Interview.Web.Accounts.Forms;
using Interview.Web.Accounts.Passkeys;
using Interview.Web.Accounts.SigningIn;
using Microsoft.AspNetCore.Mvc;

namespace Interview.Web.Accounts.SecondFactors;

/// <summary>Creates a passkey for a user who entered a valid password and needs a second factor to sign in.</summary>
internal static class PasskeySetupEndpoints
{
    public const string Url = $"{SecondFactorSetup.Page}/passkey";

    public static void MapPasskeySetup(this IEndpointRouteBuilder routes)
    {
        routes.MapPost($"{Url}/offer", GetCreationOptions);
        routes.MapPost($"{Url}/add", Add);
    }

    private static async Task<IResult> GetCreationOptions(
        SecondFactorSetup setup, AccountSignIn signIn)
    {
        if (await setup.FindAccountWithoutPasskey() is { } account)
        {
            return await PasskeyEndpoints.BuildCreationOptions(account, signIn);
        }

        return TypedResults.LocalRedirect(SecondFactorSetup.Page);
    }

    private static async Task<IResult> Add(
        [FromForm] string? credential, [FromForm] string? returnUrl, SecondFactorSetup setup, AccountSignIn signIn)
    {
        var next = LocalUrl.GetOrDefault(returnUrl, "/account");
        var retryUrl = $"{SecondFactorSetup.Page}?returnUrl={Uri.EscapeDataString(next)}";
        if (await setup.FindAccountWithoutPasskey() is not { } account)
        {
            return TypedResults.LocalRedirect(retryUrl);
        }

        var isAdded = await PasskeyEndpoints.AddToAccount(account, credential, signIn);
        if (!isAdded)
        {
            return TypedResults.LocalRedirect(retryUrl);
        }

        await signIn.SignInWithBothFactors(account);
        return TypedResults.LocalRedirect(next);
    }
}
