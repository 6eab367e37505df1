using System.Collections.Immutable;
using System.Net;
using Interview.Web.Shared.Configuration;

namespace Interview.Web.Hiring.Webhooks;

/// <summary>
/// Restricts webhooks to HTTPS on the public internet. Team members choose the URL, so it must not reach the site
/// operator's network unless a setting allows it.
/// </summary>
/// <param name="allowsPrivate">Whether to allow private networks and plain HTTP.</param>
internal sealed class WebhookUrlPolicy(bool allowsPrivate)
{
    /// <summary>The ranges that aren't publicly routable, per IANA's special-purpose address registries.</summary>
    private static readonly ImmutableArray<IPNetwork> PrivateNetworks =
    [
        .. new[]
        {
            "0.0.0.0/8", "10.0.0.0/8", "100.64.0.0/10", "127.0.0.0/8", "169.254.0.0/16", "172.16.0.0/12",
            "192.0.0.0/24", "192.0.2.0/24", "192.168.0.0/16", "198.18.0.0/15", "198.51.100.0/24", "203.0.113.0/24",
            "224.0.0.0/3",
            "::/96", "64:ff9b:1::/48", "100::/64", "2001::/23", "2001:db8::/32", "2002::/16",
            "fc00::/7", "fe80::/10", "fec0::/10", "ff00::/8",
        }.Select(network => IPNetwork.Parse(network)),
    ];

    /// <summary>The NAT64 prefix. The last four bytes of such an address are an IPv4 address (RFC 6052).</summary>
    private static readonly IPNetwork Nat64 = IPNetwork.Parse("64:ff9b::/96");

    /// <summary>Reads <c>Webhooks:AllowPrivateNetworks</c>.</summary>
    public static WebhookUrlPolicy Read(IConfiguration configuration) =>
        new(configuration.IsEnabled("Webhooks:AllowPrivateNetworks"));

    /// <summary>Parses a URL that a member entered. Returns null if nothing can be sent to it.</summary>
    public Uri? Parse(string? text)
    {
        if (!Uri.TryCreate(text?.Trim(), UriKind.Absolute, out var address))
        {
            return null;
        }

        var isAllowedScheme =
            address.Scheme == Uri.UriSchemeHttps || (allowsPrivate && address.Scheme == Uri.UriSchemeHttp);
        return isAllowedScheme && address.UserInfo.Length == 0 ? address : null;
    }

    /// <summary>Determines whether webhooks may be sent to an IP address.</summary>
    public bool Allows(IPAddress server)
    {
        var embedsIPv4 = server.IsIPv4MappedToIPv6 || Nat64.Contains(server);
        var address = embedsIPv4 ? server.MapToIPv4() : server;
        return allowsPrivate || !PrivateNetworks.Any(network => network.Contains(address));
    }
}
