using System.Diagnostics.Metrics;

namespace Interview.Data.Writing;

/// <summary>Tracks uncommitted writes, so that a server can wait for them before shutting down.</summary>
public sealed class PendingWrites
{
    private static readonly UpDownCounter<int> PendingCounter = DataMeter.Meter.CreateUpDownCounter<int>(
        "interview.writes.pending", "{write}", "Writes waiting to be committed.");

    private int _count;

    /// <summary>The current number of uncommitted writes.</summary>
    public int Count => Volatile.Read(ref _count);

    /// <summary>Runs a write, and counts it as pending until it commits or rolls back.</summary>
    internal async Task<T> Track<T>(Func<Task<T>> write)
    {
        Interlocked.Increment(ref _count);
        PendingCounter.Add(1);
        try
        {
            return await write();
        }
        finally
        {
            Interlocked.Decrement(ref _count);
            PendingCounter.Add(-1);
        }
    }
}
