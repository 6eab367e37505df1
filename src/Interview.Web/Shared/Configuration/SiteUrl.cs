namespace Interview.Web.Shared.Configuration;

/// <summary>
/// The site's URL for emails and link previews. It's a setting because a request can name any host, and a link to
/// another host would allow an account takeover.
/// </summary>
/// <param name="Address">The configured URL, or null to use the request's.</param>
public sealed record SiteUrl(Uri? Address)
{
    /// <summary>Reads <c>Site:Address</c>.</summary>
    /// <exception cref="SettingException">
    /// The URL is invalid, or missing although a mail server is configured.
    /// </exception>
    internal static SiteUrl Read(IConfiguration configuration)
    {
        var text = configuration["Site:Address"];
        if (string.IsNullOrEmpty(text))
        {
            if (!string.IsNullOrEmpty(configuration["Mail:Host"]))
            {
                throw new SettingException(
                    "Site:Address is empty; emails link to it: https://interview.example.org.");
            }

            return new SiteUrl(Address: null);
        }

        if (!Uri.TryCreate(text, UriKind.Absolute, out var address) || address.Scheme is not ("http" or "https"))
        {
            throw new SettingException(
                $"Site:Address is \"{text}\"; it should look like https://interview.example.org.");
        }

        if (address.AbsolutePath != "/")
        {
            throw new SettingException(
                $"Site:Address is \"{text}\"; the site can't run under a path, so give it a hostname of its own.");
        }

        return new SiteUrl(address);
    }

    /// <summary>Whether the setting names this host and port, given as in a Host header.</summary>
    internal bool HasHost(string host) => Address is not null
        && Uri.TryCreate($"{Address.Scheme}://{host}", UriKind.Absolute, out var other)
        && other.IdnHost == Address.IdnHost
        && other.Port == Address.Port;

    /// <summary>The absolute URL of a page.</summary>
    internal string ToAbsolute(string page, HttpRequest request) =>
        new Uri(Address ?? new Uri($"{request.Scheme}://{request.Host}"), page).AbsoluteUri;
}
