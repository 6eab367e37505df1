using System.Diagnostics.Metrics;
using Interview.Web.Shared;
using Interview.Web.Shared.Configuration;
using Interview.Web.Shared.Visitors;

namespace Interview.Web.Interviews.Ai;

/// <summary>Limits model calls, since the operator pays for each one.</summary>
internal sealed partial class AiRateLimiter : IDisposable
{
    /// <summary>Calls per hour for one visitor: enough for a whole interview.</summary>
    public const int MaxPerVisitor = 40;

    /// <summary>Speech clips per hour for one visitor: enough to talk through a whole interview.</summary>
    public const int MaxClipsPerVisitor = 400;

    /// <summary>An IP address has its own limit, because a client without cookies is a new visitor each time.</summary>
    private const int PercentPerAddress = 30;

    private readonly KeyedRateLimiter _limiter = new(TimeSpan.FromHours(1));
    private readonly int _roundsPerHour;
    private readonly Counter<long> _throttled;
    private readonly ILogger _log;

    public AiRateLimiter(int roundsPerHour, IMeterFactory meters, ILogger<AiRateLimiter> log)
    {
        _roundsPerHour = roundsPerHour;
        _throttled = meters.Create(MeterNames.Web).CreateCounter<long>(
            "interview.ai.throttled", "{request}", "Requests to a model that were over an hourly limit.");
        _log = log;
    }

    /// <summary>Reads how many visitors can use their whole allowance in the same hour.</summary>
    public static int ReadRoundsPerHour(IConfiguration configuration) =>
        configuration.GetLimit("Interviewer:RoundsPerHour", defaultValue: 10);

    /// <summary>Counts requests, and returns false if they're over a limit.</summary>
    public bool Allow(HttpContext context, AiRequestKind kind = AiRequestKind.Turn, int count = 1)
    {
        var perVisitor = kind == AiRequestKind.Speech ? MaxClipsPerVisitor : MaxPerVisitor;
        var perAddress = perVisitor * Math.Max(1, _roundsPerHour * PercentPerAddress / 100);
        var isAllowed = _limiter.TryAcquire($"{kind} for {context.GetVisitorKey()}", perVisitor, count)
            && _limiter.TryAcquire($"{kind} from {context.Connection.RemoteIpAddress}", perAddress, count)
            && _limiter.TryAcquire($"{kind} in total", perVisitor * _roundsPerHour, count);
        if (!isAllowed)
        {
            _throttled.Add(1, new KeyValuePair<string, object?>("kind", kind.ToString()));
            LogThrottled(kind);
        }

        return isAllowed;
    }

    public void Dispose() => _limiter.Dispose();

    [LoggerMessage(
        LogLevel.Warning,
        "An AI request ({Kind}) was over an hourly limit, and wasn't sent. Interviewer:RoundsPerHour raises the limits "
        + "for the site and for each IP address, but not for one visitor.")]
    private partial void LogThrottled(AiRequestKind kind);
}

/// <summary>The paid requests to a model. Each kind has its own hourly limits.</summary>
internal enum AiRequestKind
{
    Turn,
    Speech,
}
