using Interview.Web.Shared;

namespace Interview.Web.Hiring.Api;

/// <summary>Limits the request rate per API key.</summary>
internal sealed class ApiRateLimitFilter(TimeProvider time) : IEndpointFilter, IDisposable
{
    public const int MaxRequestsPerMinute = 300;

    private static readonly TimeSpan Window = TimeSpan.FromMinutes(1);

    private readonly KeyedRateLimiter _limiter = new(Window, time);

    public async ValueTask<object?> InvokeAsync(EndpointFilterInvocationContext context, EndpointFilterDelegate next)
    {
        if (_limiter.TryAcquire(CallerIdentity.Of(context.HttpContext).Key.ToString(), MaxRequestsPerMinute))
        {
            return await next(context);
        }

        context.HttpContext.Response.Headers.RetryAfter = $"{(int)Window.TotalSeconds}";
        return ApiProblems.TooManyRequests;
    }

    public void Dispose() => _limiter.Dispose();
}
