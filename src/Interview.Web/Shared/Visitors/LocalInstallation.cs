using System.Net;
using Interview.Web.Shared.Configuration;
using Microsoft.AspNetCore.Hosting.Server;
using Microsoft.AspNetCore.Hosting.Server.Features;

namespace Interview.Web.Shared.Visitors;

/// <summary>Recognizes the owner of an installation that serves only the computer that it runs on.</summary>
/// <remarks>A server behind a proxy also listens on loopback, so any sign of a proxy or other users counts.</remarks>
internal sealed class LocalInstallation(IServer server, IConfiguration configuration)
{
    /// <summary>Only a site for other people has these. systemd sets the last one for our unit.</summary>
    private static readonly string[] ServerKeys = ["Site:Operators", "Site:Curators", "STATE_DIRECTORY"];

    private static readonly string[] ServerSwitches = ["ForwardedHeaders_Enabled", "Site:RequireSignIn"];

    /// <summary>The forwarded-headers middleware replaces the headers that it applies with X-Original ones.</summary>
    private static readonly string[] ProxyHeaderPrefixes =
        ["Forwarded", "X-Forwarded-", "X-Original-", "X-Real-IP", "Via"];

    private readonly bool _isConfiguredForOthers = IsConfiguredForOthers(configuration);

    /// <summary>Whether the app listens only on loopback, and no setting makes it a site for other people.</summary>
    public bool IsPersonal => !_isConfiguredForOthers && ListensOnlyOnLoopback();

    /// <summary>Whether a request came straight from a browser on a personal installation's own computer.</summary>
    public bool IsOwner(HttpContext context) => IsPersonal && IsFromThisComputer(context) && !IsProxied(context);

    private static bool IsConfiguredForOthers(IConfiguration configuration) =>
        SiteUrl.Read(configuration).Address is { IsLoopback: false }
        || ServerKeys.Any(key => !string.IsNullOrEmpty(configuration[key]))
        || ServerSwitches.Any(key => bool.TryParse(configuration[key], out var isOn) && isOn);

    private bool ListensOnlyOnLoopback()
    {
        var addresses = server.Features.Get<IServerAddressesFeature>()?.Addresses ?? [];
        return addresses.Count > 0 && addresses.All(address => IsLoopback(BindingAddress.Parse(address).Host));
    }

    /// <summary>Checks the host, too, because any site can point a name of its own at 127.0.0.1.</summary>
    private static bool IsFromThisComputer(HttpContext context) =>
        context.Connection.RemoteIpAddress is { } address
        && IPAddress.IsLoopback(address)
        && IsLoopback(context.Request.Host.Host);

    /// <summary>A bare nginx <c>proxy_pass</c> adds no header, but it speaks HTTP/1.0, which no browser does.</summary>
    private static bool IsProxied(HttpContext context)
    {
        var request = context.Request;
        var requestedPort = request.Host.Port ?? (request.IsHttps ? 443 : 80);
        return requestedPort != context.Connection.LocalPort
            || HttpProtocol.IsHttp10(request.Protocol)
            || request.Headers.Keys.Any(IsProxyHeader);
    }

    private static bool IsProxyHeader(string name) =>
        ProxyHeaderPrefixes.Any(prefix => name.StartsWith(prefix, StringComparison.OrdinalIgnoreCase));

    private static bool IsLoopback(string host) =>
        host.Equals("localhost", StringComparison.OrdinalIgnoreCase)
        || (IPAddress.TryParse(host, out var address) && IPAddress.IsLoopback(address));
}
