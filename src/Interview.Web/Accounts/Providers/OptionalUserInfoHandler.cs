using System.IdentityModel.Tokens.Jwt;
using System.Net;
using System.Security.Claims;
using System.Text.Encodings.Web;
using Microsoft.AspNetCore.Authentication;
using Microsoft.AspNetCore.Authentication.OpenIdConnect;
using Microsoft.Extensions.Logging.Abstractions;
using Microsoft.Extensions.Options;
using Microsoft.IdentityModel.Protocols.OpenIdConnect;

namespace Interview.Web.Accounts.Providers;

/// <summary>An OpenID Connect handler that calls the UserInfo endpoint only if the ID token lacks a claim.</summary>
/// <remarks>
/// The base class gets no logger: it would log the provider's text unredacted, and as an error of this app.
/// <see cref="ProviderFailureLog"/> logs each failure instead.
/// </remarks>
internal sealed partial class OptionalUserInfoHandler(
    IOptionsMonitor<OpenIdConnectOptions> options,
    HtmlEncoder htmlEncoder,
    UrlEncoder urlEncoder,
    ILogger<OptionalUserInfoHandler> log)
    : OpenIdConnectHandler(options, NullLoggerFactory.Instance, htmlEncoder, urlEncoder)
{
    /// <inheritdoc/>
    protected override async Task<HandleRequestResult> GetUserInformationAsync(
        OpenIdConnectMessage message,
        JwtSecurityToken jwt,
        ClaimsPrincipal principal,
        AuthenticationProperties properties)
    {
        if (!principal.HasEmail() || principal.LacksVerifiedClaim())
        {
            try
            {
                return await base.GetUserInformationAsync(message, jwt, principal, properties);
            }
            catch (HttpRequestException reason) when (reason.StatusCode == HttpStatusCode.Unauthorized)
            {
                // AD FS's UserInfo endpoint can reject its own access tokens. The ID token already identifies the user.
                UserInfoRefused(log, Scheme.Name);
            }
        }

        return HandleRequestResult.Success(new AuthenticationTicket(principal, properties, Scheme.Name));
    }

    [LoggerMessage(LogLevel.Information, "{Provider}'s UserInfo endpoint returned 401, so only the ID token is used.")]
    private static partial void UserInfoRefused(ILogger logger, string provider);
}
