namespace Interview.Web.Site.Operating;

/// <summary>How many requests there were in the last minute, and how long they took.</summary>
internal sealed class RecentRequests(TimeProvider time)
{
    /// <summary>Above this many requests per minute, the most recent ones serve as a sample.</summary>
    private const int Capacity = 8192;

    private static readonly TimeSpan Window = TimeSpan.FromMinutes(1);

    private readonly Lock _lock = new();
    private readonly Queue<(long At, double Seconds)> _latest = new(Capacity);

    /// <summary>Records a completed request's duration.</summary>
    public void Add(double seconds)
    {
        lock (_lock)
        {
            if (_latest.Count == Capacity)
            {
                _latest.Dequeue();
            }

            _latest.Enqueue((time.GetTimestamp(), seconds));
        }
    }

    /// <summary>Requests per second and p99 latency, which is null if there were no requests.</summary>
    public (double PerSecond, TimeSpan? P99) GetStatistics()
    {
        (long At, double Seconds)[] all;
        lock (_lock)
        {
            all = [.. _latest];
        }

        var durations = all.Where(request => time.GetElapsedTime(request.At) <= Window)
            .Select(request => request.Seconds).Order().ToArray();
        if (durations.Length == 0)
        {
            return (0, null);
        }

        // If the window had more requests than fit, the rate is measured over the time that the kept ones cover.
        var span = durations.Length == Capacity ? time.GetElapsedTime(all[0].At) : Window;
        var p99 = durations[(int)Math.Ceiling(0.99 * durations.Length) - 1];
        return (durations.Length / span.TotalSeconds, TimeSpan.FromSeconds(p99));
    }
}
