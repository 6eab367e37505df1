using Interview.Web.Accounts.Forms;
using Interview.Web.Accounts.SigningIn;
using Microsoft.AspNetCore.Authentication;
using Microsoft.AspNetCore.Mvc;

namespace Interview.Web.Accounts.Providers;

/// <summary>The endpoint that redirects to an identity provider.</summary>
internal static class ProviderEndpoints
{
    public static void MapProviders(this IEndpointRouteBuilder routes) =>
        routes.MapGet("/account/with/{provider}", Challenge);

    /// <summary>Redirects to a provider, or logs why that failed and returns false.</summary>
    public static async Task<bool> TryChallenge(
        ProviderSettings provider, AuthenticationProperties request, ProviderFailureLog failures, HttpContext context)
    {
        PendingSignInCookies.DeleteOldest(context);
        try
        {
            await context.ChallengeAsync(provider.Name, request);
            return true;
        }
        catch (Exception reason) when (!context.RequestAborted.IsCancellationRequested)
        {
            // Discovery and pushed authorization call the provider, and each kind of failure has its own exception.
            failures.Record(provider.Name, $"It couldn't start. {ProviderErrors.Describe(reason, provider)}");
            return false;
        }
    }

    /// <summary>
    /// Redirects to a provider. It's a GET because our forms can't lead to another site, and it changes no state.
    /// </summary>
    private static async Task<IResult> Challenge(
        string provider,
        string? returnUrl,
        AccountSignIn signIn,
        HttpContext context,
        [FromServices] IEnumerable<ProviderSettings> providers,
        ProviderFailureLog failures)
    {
        if (providers.FirstOrDefault(known => known.Name == provider) is not { } settings)
        {
            return TypedResults.NotFound();
        }

        var next = LocalUrl.GetOrDefault(returnUrl, "/account");
        var redirectUrl = $"/account/provider?returnUrl={Uri.EscapeDataString(next)}";
        var properties = signIn.ConfigureExternalAuthenticationProperties(provider, redirectUrl);
        var isRedirected = await TryChallenge(settings, properties, failures, context);
        return isRedirected ? TypedResults.Empty : TypedResults.LocalRedirect(ProviderSchemes.RefusedUrl);
    }
}
