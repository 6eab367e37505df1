using System.Security.Claims;
using System.Security.Cryptography;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Hosting;
using Microsoft.AspNetCore.Http;
using Microsoft.Extensions.Hosting;
using Microsoft.Extensions.Logging;
using Microsoft.IdentityModel.JsonWebTokens;
using Microsoft.IdentityModel.Tokens;

namespace Interview.Web.Tests.Accounts;

/// <summary>A fake OpenID Connect and OAuth provider on loopback.</summary>
public sealed class IdentityProvider : IAsyncDisposable
{
    public const string Client = "interview";
    public const string Code = "the-code";

    // Generating a key is slow, so all instances start with the same one.
    private static readonly RSAParameters InitialKey = RSA.Create(2048).ExportParameters(true);

    private readonly WebApplication _site;
    private RsaSecurityKey _key = new(RSA.Create(InitialKey)) { KeyId = "one" };
    private string? _nonce;

    public IdentityProvider()
    {
        var builder = WebApplication.CreateSlimBuilder();
        builder.WebHost.UseUrls("http://127.0.0.1:0");
        builder.Logging.ClearProviders();
        _site = builder.Build();
        _site.MapGet("/.well-known/openid-configuration", () => new
        {
            issuer = Address,
            authorization_endpoint = $"{Address}/authorize",
            token_endpoint = $"{Address}/token",
            jwks_uri = $"{Address}/keys",
            userinfo_endpoint = UserInfo is null ? "" : $"{Address}/userinfo",
            token_endpoint_auth_methods_supported = AuthMethods,
            pushed_authorization_request_endpoint = PushedAuthorization is null ? "" : $"{Address}/par",
        });
        _site.MapPost("/par", context => PushedAuthorization!(context));
        _site.MapGet("/keys", () => new { keys = new[] { PublicKey() } });
        _site.MapGet("/authorize", (string redirect_uri, string state, string? nonce, string? prompt) =>
        {
            _nonce = nonce;
            Prompts.Add(prompt);
            var result = Error is null ? $"code={Code}" : $"error={Error}";
            return Results.Redirect($"{redirect_uri}?{result}&state={Uri.EscapeDataString(state)}");
        });
        _site.MapPost("/token", async (HttpRequest request) =>
        {
            await request.ReadFormAsync(request.HttpContext.RequestAborted);
            return RejectTokenRequest?.Invoke(request)
                ?? Results.Json(new { access_token = "token", token_type = "Bearer", id_token = IdToken() });
        });
        _site.MapGet("/userinfo", () => UserInfo!);
        _site.MapGet("/user", (HttpRequest request) =>
            request.Headers.Authorization == "Bearer token"
                ? Results.Json(new { id = Person })
                : Results.Unauthorized());
        _site.Start();
    }

    /// <summary>The ID of the user who's signed in at the provider.</summary>
    public int Person { get; set; } = 1;

    /// <summary>The error that the authorization endpoint returns instead of a code, if any.</summary>
    public string? Error { get; set; }

    /// <summary>The <c>prompt</c> parameter of each authorization request so far.</summary>
    public IList<string?> Prompts { get; } = [];

    /// <summary>The user's email address, or null to omit it.</summary>
    public string? Email { get; set; }

    /// <summary>Whether the email address is verified.</summary>
    public bool IsVerified { get; set; } = true;

    /// <summary>The name of the email verification claim.</summary>
    public string Mark { get; set; } = "email_verified";

    /// <summary>How many groups the ID token lists.</summary>
    public int GroupCount { get; set; }

    /// <summary>Handles pushed authorization requests; null if the provider doesn't offer them.</summary>
    public RequestDelegate? PushedAuthorization { get; set; }

    /// <summary>The client authentication methods in the discovery document.</summary>
    public IReadOnlyList<string> AuthMethods { get; set; } = [];

    /// <summary>Returns the error for a token request, or null to accept it.</summary>
    public Func<HttpRequest, IResult?>? RejectTokenRequest { get; set; }

    /// <summary>The response of the UserInfo endpoint; null if the provider has none.</summary>
    public IResult? UserInfo { get; set; }

    /// <summary>If set, signs tokens instead of the published key.</summary>
    public SecurityKey? UnpublishedKey { get; set; }

    public string Address => _site.Urls.Single();

    public void ReplaceKey(string id) => _key = new(RSA.Create(2048)) { KeyId = id };

    public ValueTask DisposeAsync() => _site.DisposeAsync();

    private object PublicKey()
    {
        var key = _key.Rsa.ExportParameters(includePrivateParameters: false);
        return new
        {
            kty = "RSA",
            kid = _key.KeyId,
            n = Base64UrlEncoder.Encode(key.Modulus),
            e = Base64UrlEncoder.Encode(key.Exponent),
        };
    }

    private IEnumerable<Claim> EmailClaims() => Email is null ? [] :
    [
        new Claim("email", Email),
        new Claim(Mark, IsVerified ? "true" : "false", ClaimValueTypes.Boolean),
    ];

    private IEnumerable<Claim> GroupClaims() =>
        Enumerable.Range(0, GroupCount).Select(_ => new Claim("groups", Guid.NewGuid().ToString()));

    private string IdToken() => new JsonWebTokenHandler().CreateToken(new SecurityTokenDescriptor
    {
        Issuer = Address,
        Audience = Client,
        Subject = new ClaimsIdentity(
            [new Claim("sub", $"{Person}"), new Claim("nonce", _nonce ?? ""), .. EmailClaims(), .. GroupClaims()]),
        SigningCredentials = new SigningCredentials(UnpublishedKey ?? _key, SecurityAlgorithms.RsaSha256),
    });
}
