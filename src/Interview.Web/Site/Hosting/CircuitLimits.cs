using System.Threading.RateLimiting;
using Interview.Web.Shared.Visitors;

namespace Interview.Web.Site.Hosting;

/// <summary>Limits concurrent circuits per visitor and per IP address, because each one uses memory.</summary>
internal static class CircuitLimits
{
    public const int MaxPerVisitor = 50;

    /// <summary>High, because a school or company may share one IP address.</summary>
    public const int MaxPerIpAddress = 1000;

    public static IServiceCollection AddCircuitLimits(this IServiceCollection services) =>
        services.AddRateLimiter(limits =>
        {
            limits.RejectionStatusCode = StatusCodes.Status429TooManyRequests;
            limits.GlobalLimiter = PartitionedRateLimiter.CreateChained(
                CreateConcurrencyLimiter(context => context.User.GetVisitorId()?.ToString(), MaxPerVisitor),
                CreateConcurrencyLimiter(context => context.Connection.RemoteIpAddress?.ToString(), MaxPerIpAddress));
        });

    /// <summary>A circuit holds one request open: its WebSocket, or one long poll after another.</summary>
    private static PartitionedRateLimiter<HttpContext> CreateConcurrencyLimiter(
        Func<HttpContext, string?> getKey, int limit) =>
        PartitionedRateLimiter.Create<HttpContext, string>(context =>
        {
            if (IsCircuit(context.Request) && getKey(context) is { } key)
            {
                return RateLimitPartition.GetConcurrencyLimiter(
                    key, _ => new() { PermitLimit = limit, QueueLimit = 0 });
            }

            return RateLimitPartition.GetNoLimiter(string.Empty);
        });

    private static bool IsCircuit(HttpRequest request) =>
        request.Path.Equals("/_blazor", StringComparison.OrdinalIgnoreCase) && !HttpMethods.IsPost(request.Method);
}
