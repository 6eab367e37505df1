using System.Net;
using System.Net.Sockets;
using Interview.Web.Shared.Configuration;

namespace Interview.Web.Shared.Visitors;

/// <summary>Limits new visitors per IP address: a client that drops its cookie gets new storage each time.</summary>
internal sealed class NewVisitorLimit(int perHour) : IDisposable
{
    private readonly KeyedRateLimiter _limiter = new(TimeSpan.FromHours(1));

    /// <summary>Reads the setting. The default leaves room for a large office behind one address.</summary>
    public static int ReadPerHour(IConfiguration configuration) =>
        configuration.GetLimit("Site:NewVisitorsPerHour", defaultValue: 600);

    /// <summary>Counts a new visitor, and returns false if that's over the limit. Loopback isn't limited.</summary>
    public bool Allow(IPAddress? address)
    {
        if (address is { IsIPv4MappedToIPv6: true })
        {
            address = address.MapToIPv4();
        }

        if (address is null || IPAddress.IsLoopback(address))
        {
            return true;
        }

        // An IPv6 client can choose any address in its /64.
        var bytes = address.GetAddressBytes();
        var network = address.AddressFamily == AddressFamily.InterNetworkV6 ? bytes[..8] : bytes;
        return _limiter.TryAcquire(Convert.ToHexString(network), perHour);
    }

    public void Dispose() => _limiter.Dispose();
}
