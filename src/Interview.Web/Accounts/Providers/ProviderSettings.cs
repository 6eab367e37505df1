using System.Collections.Immutable;
using Interview.Web.Shared.Configuration;
using static Interview.Web.Accounts.Providers.ClientAuthenticationHandler;

namespace Interview.Web.Accounts.Providers;

/// <summary>The settings of an external identity provider: <c>Providers:NAME</c>.</summary>
/// <remarks>
/// A provider with an <see cref="Authority"/> uses OpenID Connect. Any other needs three OAuth endpoints.
/// </remarks>
internal sealed record ProviderSettings
{
    private static readonly ImmutableArray<string> UrlKeys =
        [nameof(Authority), nameof(AuthorizationEndpoint), nameof(TokenEndpoint), nameof(UserEndpoint)];

    public string Name { get; init; } = "";

    /// <summary>The display name. If it isn't set, the provider's name is used.</summary>
    public string? Title { get; init; }

    public string? ClientId { get; init; }

    public string? ClientSecret { get; init; }

    /// <summary>How to send the secret; null to follow the provider's discovery document.</summary>
    public string? TokenEndpointAuthMethod { get; init; }

    /// <summary>The URL of the OpenID Connect provider.</summary>
    public Uri? Authority { get; init; }

    /// <summary>The URL of the provider's sign-in page.</summary>
    public string? AuthorizationEndpoint { get; init; }

    /// <summary>The URL that issues access tokens.</summary>
    public string? TokenEndpoint { get; init; }

    /// <summary>The URL that returns the user's profile.</summary>
    public string? UserEndpoint { get; init; }

    /// <summary>The profile field that holds the user's immutable ID.</summary>
    public string UserKey { get; init; } = "id";

    /// <summary>Whether to treat email addresses as verified if the provider sends no verification claim.</summary>
    public bool VerifiesEmails { get; private init; }

    /// <summary>The redirect path, which must be registered with the provider.</summary>
    public string Callback => $"/account/callback/{Name.ToLowerInvariant()}";

    /// <summary>Reads the providers that have a <c>ClientId</c>.</summary>
    /// <exception cref="SettingException">A provider's URLs are missing or invalid.</exception>
    public static ImmutableArray<ProviderSettings> ReadAll(IConfiguration configuration) =>
    [
        .. configuration.GetSection("Providers").GetChildren()
            .Where(provider => !string.IsNullOrEmpty(provider["ClientId"]))
            .Select(provider => Validate(Read(provider, configuration))),
    ];

    private static ProviderSettings Read(IConfigurationSection provider, IConfiguration configuration)
    {
        foreach (var key in UrlKeys)
        {
            if (provider[key] is { } text && !IsValidUrl(text, key))
            {
                throw new SettingException(
                    $"{provider.Path}:{key} is \"{text}\"; it should look like https://login.example.com.");
            }
        }

        var verifies = configuration.IsEnabled($"{provider.Path}:{nameof(VerifiesEmails)}");
        return provider.Get<ProviderSettings>()! with { Name = provider.Key, VerifiesEmails = verifies };
    }

    /// <summary>OpenID Connect requires HTTPS, except for a provider on this machine.</summary>
    private static bool IsValidUrl(string text, string key)
    {
        if (!Uri.TryCreate(text, UriKind.Absolute, out var address))
        {
            return false;
        }

        var allowsHttp = key != nameof(Authority) || address.IsLoopback;
        return address.Scheme == Uri.UriSchemeHttps || (allowsHttp && address.Scheme == Uri.UriSchemeHttp);
    }

    private static ProviderSettings Validate(ProviderSettings provider)
    {
        if (string.IsNullOrEmpty(provider.ClientSecret))
        {
            throw new SettingException(
                $"Providers:{provider.Name}:ClientSecret is empty; the provider shows it beside the client id.");
        }

        var method = provider.TokenEndpointAuthMethod;
        if (method is not (null or "" or Basic or Post))
        {
            throw new SettingException(
                $"Providers:{provider.Name}:TokenEndpointAuthMethod is \"{method}\"; it can be {Basic} or {Post}.");
        }

        var hasOAuthEndpoints =
            provider is { AuthorizationEndpoint: not null, TokenEndpoint: not null, UserEndpoint: not null };
        if (provider.Authority is null && !hasOAuthEndpoints)
        {
            throw new SettingException(
                $"Providers:{provider.Name} has no URL: set Authority for OpenID Connect, or AuthorizationEndpoint, "
                + "TokenEndpoint and UserEndpoint for OAuth.");
        }

        return provider;
    }
}
