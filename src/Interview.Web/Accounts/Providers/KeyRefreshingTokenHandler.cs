using Microsoft.AspNetCore.Authentication.OpenIdConnect;
using Microsoft.IdentityModel.JsonWebTokens;
using Microsoft.IdentityModel.Protocols;
using Microsoft.IdentityModel.Protocols.OpenIdConnect;
using Microsoft.IdentityModel.Tokens;

namespace Interview.Web.Accounts.Providers;

/// <summary>Validates an ID token, and retries with the provider's current keys if no cached key fits.</summary>
/// <remarks>
/// The library refreshes its cache in the background, which is too late for the sign-in at hand. The retry needs no
/// rate limit, because tokens come from the provider itself, and never from a browser.
/// </remarks>
internal sealed class KeyRefreshingTokenHandler(OpenIdConnectOptions openId) : JsonWebTokenHandler
{
    /// <inheritdoc/>
    public override async Task<TokenValidationResult> ValidateTokenAsync(
        string token, TokenValidationParameters validationParameters)
    {
        var result = await base.ValidateTokenAsync(token, validationParameters);
        if (result.Exception is not SecurityTokenInvalidSignatureException)
        {
            return result;
        }

        var retriever = new HttpDocumentRetriever(openId.Backchannel) { RequireHttps = openId.RequireHttpsMetadata };
        var current = await OpenIdConnectConfigurationRetriever.GetAsync(
            openId.MetadataAddress, retriever, CancellationToken.None);
        var parameters = validationParameters.Clone();
        parameters.ConfigurationManager = new StaticConfigurationManager<OpenIdConnectConfiguration>(current);
        return await base.ValidateTokenAsync(token, parameters);
    }
}
