using System.Threading.RateLimiting;
using Interview.Web.Shared.Visitors;

namespace Interview.Web.Site.Hosting;

/// <summary>Limits concurrent circuits per visitor and per IP address, because each one uses memory.</summary>
/// <remarks>
/// ASP.NET Core's rate limiting middleware never disposes its limiters, whose timers keep a stopped app in memory.
/// </remarks>
internal sealed class CircuitLimitMiddleware : IMiddleware, IDisposable
{
    public const int MaxPerVisitor = 50;

    /// <summary>High, because a school or company may share one IP address.</summary>
    public const int MaxPerIpAddress = 1000;

    private readonly PartitionedRateLimiter<string?> _visitors = CreateLimiter(MaxPerVisitor);
    private readonly PartitionedRateLimiter<string?> _addresses = CreateLimiter(MaxPerIpAddress);

    public Task InvokeAsync(HttpContext context, RequestDelegate next) =>
        IsCircuit(context.Request) ? InvokeWithinLimits(context, next) : next(context);

    public void Dispose()
    {
        _visitors.Dispose();
        _addresses.Dispose();
    }

    private async Task InvokeWithinLimits(HttpContext context, RequestDelegate next)
    {
        using var visitorLease = _visitors.AttemptAcquire(context.User.GetVisitorId()?.ToString());
        using var addressLease = _addresses.AttemptAcquire(context.Connection.RemoteIpAddress?.ToString());
        if (!visitorLease.IsAcquired || !addressLease.IsAcquired)
        {
            context.Response.StatusCode = StatusCodes.Status429TooManyRequests;
            return;
        }

        await next(context);
    }

    private static PartitionedRateLimiter<string?> CreateLimiter(int limit) =>
        PartitionedRateLimiter.Create<string?, string>(key => key is null
            ? RateLimitPartition.GetNoLimiter(string.Empty)
            : RateLimitPartition.GetConcurrencyLimiter(key, _ => new() { PermitLimit = limit }));

    /// <summary>A circuit holds one request open: its WebSocket, or one long poll after another.</summary>
    private static bool IsCircuit(HttpRequest request) =>
        request.Path.Equals("/_blazor", StringComparison.OrdinalIgnoreCase) && !HttpMethods.IsPost(request.Method);
}
