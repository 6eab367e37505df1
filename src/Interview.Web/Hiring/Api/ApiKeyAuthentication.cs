using System.Buffers.Text;
using System.Net.Http.Headers;
using System.Security.Claims;
using System.Text;
using System.Text.Encodings.Web;
using Interview.Data.Hiring.Api;
using Microsoft.AspNetCore.Authentication;
using Microsoft.Extensions.Options;

namespace Interview.Web.Hiring.Api;

/// <summary>Authenticates a client by its team's API key: <c>Authorization: Bearer interview_…</c>.</summary>
internal sealed class ApiKeyAuthentication(
    IOptionsMonitor<AuthenticationSchemeOptions> options, ILoggerFactory log, UrlEncoder encoder, ApiKeys keys)
    : AuthenticationHandler<AuthenticationSchemeOptions>(options, log, encoder)
{
    public const string SchemeName = "ApiKey";
    public const string TeamClaim = "team";
    public const string ScopeClaim = "scope";

    private const string Bearer = "Bearer";

    /// <inheritdoc/>
    protected override async Task<AuthenticateResult> HandleAuthenticateAsync()
    {
        if (!AuthenticationHeaderValue.TryParse(Request.Headers.Authorization, out var header)
            || ExtractKey(header) is not { Length: > 0 } key)
        {
            return AuthenticateResult.NoResult();
        }

        if (await keys.Find(key, Context.RequestAborted) is not { } caller)
        {
            return AuthenticateResult.Fail("There is no such key.");
        }

        var scopes = ApiScopeLabels.Scopes
            .Where(scope => caller.Scopes.HasFlag(scope))
            .Select(scope => new Claim(ScopeClaim, $"{scope}"));
        var identity = new ClaimsIdentity(
            [
                new Claim(ClaimTypes.NameIdentifier, $"{caller.Key}"),
                new Claim(TeamClaim, $"{caller.TeamId}"),
                .. scopes,
            ],
            SchemeName);
        return AuthenticateResult.Success(new AuthenticationTicket(new ClaimsPrincipal(identity), SchemeName));
    }

    /// <inheritdoc/>
    protected override Task HandleChallengeAsync(AuthenticationProperties properties)
    {
        Response.Headers.WWWAuthenticate = Bearer;
        return ApiProblems.Unauthorized.ExecuteAsync(Context);
    }

    /// <inheritdoc/>
    protected override Task HandleForbiddenAsync(AuthenticationProperties properties) =>
        ApiProblems.MissingScope.ExecuteAsync(Context);

    /// <summary>Applicant tracking systems send the key as the user name, without a password.</summary>
    private static string? ExtractKey(AuthenticationHeaderValue header)
    {
        if (header.Scheme.Equals(Bearer, StringComparison.OrdinalIgnoreCase))
        {
            return header.Parameter;
        }

        var isBasic = header.Scheme.Equals("Basic", StringComparison.OrdinalIgnoreCase);
        if (!isBasic || header.Parameter is null || !Base64.IsValid(header.Parameter))
        {
            return null;
        }

        var credentials = Encoding.UTF8.GetString(Convert.FromBase64String(header.Parameter));
        return credentials.Split(':')[0];
    }
}
