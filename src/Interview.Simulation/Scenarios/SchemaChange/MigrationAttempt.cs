namespace Interview.Simulation.Scenarios.SchemaChange;

/// <summary>One ALTER TABLE attempt in <c>schema-change</c>, and the requests that it blocks.</summary>
/// <param name="StartMs">When it asks for its lock, in milliseconds.</param>
/// <param name="EndMs">When it gives up or is done, in milliseconds.</param>
/// <param name="GetsLock">Whether it gets its lock.</param>
/// <param name="Rate">The requests per second that use the table.</param>
public sealed record MigrationAttempt(long StartMs, long EndMs, bool GetsLock, int Rate)
{
    private const long MsPerSecond = 1000;
    private const long MicrosecondsPerSecond = 1_000_000;

    /// <summary>The zero-based number of the first blocked request.</summary>
    public long First => FirstFrom(StartMs);

    /// <summary>How many requests wait.</summary>
    public long Waiting => FirstFrom(EndMs) - First;

    /// <summary>The first blocked request's wait in seconds, or 0 if no request is blocked.</summary>
    public Fraction LongestWait =>
        Waiting == 0 ? Fraction.Of(0, 1) : Fraction.Of((EndMs * Rate) - (First * MsPerSecond), MsPerSecond * Rate);

    /// <summary>Returns a blocked request's arrival time, in microseconds.</summary>
    /// <param name="index">The request's zero-based position in the queue.</param>
    internal long ArrivesAtMicroseconds(long index) => (First + index) * MicrosecondsPerSecond / Rate;

    /// <summary>Returns the seconds from the start of the attempt to a blocked request's arrival.</summary>
    /// <param name="index">The request's zero-based position in the queue.</param>
    internal Fraction SecondsUntil(long index) =>
        Fraction.Of(((First + index) * MsPerSecond) - (StartMs * Rate), MsPerSecond * Rate);

    /// <summary>Returns the number of the first request that arrives at or after the given time.</summary>
    private long FirstFrom(long atMs) => ((atMs * Rate) + MsPerSecond - 1) / MsPerSecond;
}
