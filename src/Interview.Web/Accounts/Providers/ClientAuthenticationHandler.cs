using System.Net.Http.Headers;
using System.Text;
using Microsoft.AspNetCore.Authentication.OpenIdConnect;
using Microsoft.AspNetCore.WebUtilities;
using Microsoft.IdentityModel.Protocols.OpenIdConnect;

namespace Interview.Web.Accounts.Providers;

/// <summary>Adds <c>client_secret_basic</c> to ASP.NET Core, which always sends the secret in the form.</summary>
/// <param name="provider">The provider's settings.</param>
/// <param name="openId">The source of its discovery document; null for plain OAuth.</param>
internal sealed class ClientAuthenticationHandler(ProviderSettings provider, OpenIdConnectOptions? openId)
    : DelegatingHandler(new HttpClientHandler())
{
    public const string Basic = "client_secret_basic";
    public const string Post = "client_secret_post";

    /// <summary>Encodes the client's ID and secret as RFC 6749, section 2.3.1, requires.</summary>
    public static string EncodeCredentials(ProviderSettings provider) => Convert.ToBase64String(Encoding.UTF8.GetBytes(
        $"{Uri.EscapeDataString(provider.ClientId!)}:{Uri.EscapeDataString(provider.ClientSecret!)}"));

    /// <inheritdoc/>
    protected override async Task<HttpResponseMessage> SendAsync(
        HttpRequestMessage request, CancellationToken cancellationToken)
    {
        // Only token requests and pushed authorization requests have a form.
        if (request.Content is FormUrlEncodedContent content && await UsesBasic(cancellationToken))
        {
            var form = QueryHelpers.ParseQuery(await content.ReadAsStringAsync(cancellationToken));
            form.Remove(OpenIdConnectParameterNames.ClientSecret);
            if (form.ContainsKey(OpenIdConnectParameterNames.GrantType))
            {
                // A token request identifies the client only once. An authorization request always needs the field.
                form.Remove(OpenIdConnectParameterNames.ClientId);
            }

            request.Headers.Authorization = new AuthenticationHeaderValue("Basic", EncodeCredentials(provider));
            request.Content = new FormUrlEncodedContent(
                form.Select(field => KeyValuePair.Create(field.Key, field.Value.ToString())));
        }

        return await base.SendAsync(request, cancellationToken);
    }

    private async Task<bool> UsesBasic(CancellationToken cancel)
    {
        if (!string.IsNullOrEmpty(provider.TokenEndpointAuthMethod) || openId is null)
        {
            return provider.TokenEndpointAuthMethod == Basic;
        }

        // When in doubt, use the form: existing installations have registered their clients for it.
        var discovery = await openId.ConfigurationManager!.GetConfigurationAsync(cancel);
        var methods = discovery.TokenEndpointAuthMethodsSupported;
        return methods.Contains(Basic, StringComparer.Ordinal) && !methods.Contains(Post, StringComparer.Ordinal);
    }
}
