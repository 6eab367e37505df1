using System.Net.Http.Headers;
using System.Security.Claims;
using System.Text.Json;
using Interview.Web.Accounts.Renewing;
using Microsoft.AspNetCore.Authentication;
using Microsoft.AspNetCore.Authentication.OAuth;
using Microsoft.AspNetCore.Authentication.OpenIdConnect;
using Microsoft.AspNetCore.Identity;
using Microsoft.Extensions.DependencyInjection.Extensions;
using Microsoft.IdentityModel.Protocols.OpenIdConnect;

namespace Interview.Web.Accounts.Providers;

/// <summary>
/// Configures sign-in with external identity providers. The app requests the user's ID and, with OpenID Connect, their
/// email address.
/// </summary>
internal static class ProviderSchemes
{
    /// <summary>The page that says the provider rejected the sign-in.</summary>
    public const string RefusedUrl = "/account/sign-in?refused=provider";

    private const string DeniedUrl = "/account/sign-in?refused=denied";

    public static void AddProviders(this AuthenticationBuilder authentication, IConfiguration configuration)
    {
        authentication.Services.AddSingleton<ProviderFailureLog>();
        foreach (var provider in ProviderSettings.ReadAll(configuration))
        {
            authentication.Services.AddSingleton(provider);
            var title = provider.Title ?? provider.Name;
            if (provider.Authority is null)
            {
                authentication.AddOAuth(provider.Name, title, oauth => ConfigureOAuth(oauth, provider));
            }
            else
            {
                authentication.AddOpenIdConnect(
                    provider.Name, title, openId => ConfigureOpenIdConnect(openId, provider));
            }
        }

        authentication.Services.RemoveAll<OpenIdConnectHandler>();
        authentication.Services.AddTransient<OpenIdConnectHandler, OptionalUserInfoHandler>();
    }

    private static void ConfigureOAuth(OAuthOptions oauth, ProviderSettings provider)
    {
        ConfigureCommonOptions(oauth, provider);
        oauth.ClientId = provider.ClientId!;
        oauth.ClientSecret = provider.ClientSecret!;
        oauth.AuthorizationEndpoint = provider.AuthorizationEndpoint!;
        oauth.TokenEndpoint = provider.TokenEndpoint!;
        oauth.UserInformationEndpoint = provider.UserEndpoint!;
        oauth.BackchannelHttpHandler = new ClientAuthenticationHandler(provider, openId: null);
        oauth.UsePkce = true;
        oauth.ClaimActions.MapJsonKey(ClaimTypes.NameIdentifier, provider.UserKey);
        oauth.Events.OnCreatingTicket = FetchUserInfo;
    }

    private static void ConfigureOpenIdConnect(OpenIdConnectOptions openId, ProviderSettings provider)
    {
        ConfigureCommonOptions(openId, provider);
        openId.Authority = provider.Authority!.AbsoluteUri;
        openId.RequireHttpsMetadata = !provider.Authority.IsLoopback;
        openId.ClientId = provider.ClientId;
        openId.ClientSecret = provider.ClientSecret;
        openId.BackchannelHttpHandler = new ClientAuthenticationHandler(provider, openId);
        openId.TokenHandler = new KeyRefreshingTokenHandler(openId) { MapInboundClaims = openId.MapInboundClaims };
        openId.ResponseType = OpenIdConnectResponseType.Code;
        openId.ResponseMode = OpenIdConnectResponseMode.Query;
        openId.Scope.Clear();
        openId.Scope.Add(OpenIdConnectScope.OpenId);
        openId.Scope.Add(OpenIdConnectScope.Email);

        // Some providers return the email address only from the UserInfo endpoint.
        openId.GetClaimsFromUserInfoEndpoint = true;
        openId.ClaimActions.MapUniqueJsonKey(ProviderClaims.EmailVerifiedClaim, ProviderClaims.EmailVerifiedClaim);
        openId.Events.OnTicketReceived = async context =>
        {
            CheckEmail(context.Principal!, provider, GetLogger(context.HttpContext));
            context.Principal = context.Principal!.WithEssentialClaims();

            // The provider decides how long these are, and the app doesn't use them.
            context.Properties!.Items.Remove(OpenIdConnectSessionProperties.SessionState);
            context.Properties.Items.Remove(OpenIdConnectSessionProperties.CheckSessionIFrame);
            if (CompanyRenewal.IsRenewal(context.Properties))
            {
                var renewal = context.HttpContext.RequestServices.GetRequiredService<CompanyRenewal>();
                context.Response.Redirect(await renewal.Complete(context.Properties, provider.Name, context.Principal));
                context.HandleResponse();
            }
        };
        PendingSignInCookies.Configure(openId.NonceCookie);
    }

    /// <summary>Applies the operator's setting if the provider doesn't say whether an address is verified.</summary>
    private static void CheckEmail(ClaimsPrincipal person, ProviderSettings provider, ILogger log)
    {
        if (provider.VerifiesEmails && person.LacksVerifiedClaim())
        {
            person.Identities.First().AddClaim(new Claim(ProviderClaims.EmailVerifiedClaim, bool.TrueString));
        }

        if (person.LacksVerifiedClaim())
        {
            log.LogWarning(
                "An email address isn't used, as its provider doesn't say that it is verified. Have the provider send "
                + "email_verified or xms_edov, or set Providers:{Name}:VerifiesEmails.",
                provider.Name);
        }
        else if (person.HasEmail() && person.FindVerifiedEmail() is null)
        {
            log.LogWarning(
                "An email address isn't used, because {Name} hasn't verified it. The provider must send exactly one "
                + "address, with email_verified or xms_edov set to true.",
                provider.Name);
        }
    }

    private static ILogger GetLogger(HttpContext context) =>
        context.RequestServices.GetRequiredService<ILogger<ProviderSettings>>();

    private static void ConfigureCommonOptions(RemoteAuthenticationOptions options, ProviderSettings provider)
    {
        options.SignInScheme = IdentityConstants.ExternalScheme;
        options.CallbackPath = provider.Callback;
        options.Events.OnRemoteFailure = context => CompanyRenewal.IsRenewal(context.Properties)
            ? HandleRenewalFailure(context, provider)
            : HandleFailure(context, provider);
        PendingSignInCookies.Configure(options.CorrelationCookie);
    }

    private static async Task HandleRenewalFailure(RemoteFailureContext context, ProviderSettings provider)
    {
        var failure = context.Failure!;
        var services = context.HttpContext.RequestServices;
        var renewal = services.GetRequiredService<CompanyRenewal>();
        if (ProviderErrors.NeedsUser(failure) || ProviderErrors.IsAccessDenied(failure))
        {
            context.Response.Redirect(await renewal.End(context.Properties!));
        }
        else
        {
            services.GetRequiredService<ProviderFailureLog>()
                .Record(provider.Name, ProviderErrors.Describe(failure, provider, context.Request.Query["code"]));
            context.Response.Redirect(await renewal.Postpone(context.Properties!));
        }

        context.HandleResponse();
    }

    private static Task HandleFailure(RemoteFailureContext context, ProviderSettings provider)
    {
        var failure = context.Failure!;
        var failures = context.HttpContext.RequestServices.GetRequiredService<ProviderFailureLog>();
        var hasInvalidState = context.Properties is null && failure is AuthenticationFailureException;
        if (hasInvalidState)
        {
            failures.ProviderCallbackIgnored(provider.Name);
        }
        else
        {
            failures.Record(provider.Name, ProviderErrors.Describe(failure, provider, context.Request.Query["code"]));
        }

        // Keep the return URL, so that the next attempt still leads to the page that the user wanted.
        var url = ProviderErrors.IsAccessDenied(failure) ? DeniedUrl : RefusedUrl;
        if (context.Properties?.RedirectUri?.Split('?') is [_, var query])
        {
            url += $"&{query}";
        }

        context.Response.Redirect(url);
        context.HandleResponse();
        return Task.CompletedTask;
    }

    private static async Task FetchUserInfo(OAuthCreatingTicketContext context)
    {
        using var request = new HttpRequestMessage(HttpMethod.Get, context.Options.UserInformationEndpoint);
        request.Headers.Accept.Add(new MediaTypeWithQualityHeaderValue("application/json"));
        request.Headers.Authorization = new AuthenticationHeaderValue("Bearer", context.AccessToken);
        using var response = await context.Backchannel.SendAsync(request, context.HttpContext.RequestAborted);
        response.EnsureSuccessStatusCode();
        context.RunClaimActions(
            await response.Content.ReadFromJsonAsync<JsonElement>(context.HttpContext.RequestAborted));
    }
}
