using System.Collections.Immutable;

namespace Interview.Simulation.Scenarios.SchemaChange;

/// <summary>A migration's lock attempts in <c>schema-change</c>, and the requests that they block.</summary>
public sealed class SchemaChangeModel
{
    private const int MsPerSecond = 1000;

    private readonly int _rate;

    public SchemaChangeModel(Settings settings)
    {
        _rate = settings.Whole(SchemaChangeScenario.Rate);
        Change = settings.Text(SchemaChangeScenario.Change);
        Connections = settings.Whole(SchemaChangeScenario.Connections);
        ReportMs = settings.Whole(SchemaChangeScenario.Report) * MsPerSecond;
        TimeoutMs = settings.Whole(SchemaChangeScenario.LockTimeout);
        var rewritesTable = Change == SchemaChangeScenario.ChangeType;
        WorkMs = rewritesTable ? settings.Whole(SchemaChangeScenario.Rewrite) * MsPerSecond : 0;
        Tries = [.. TriesWith(TimeoutMs + (settings.Whole(SchemaChangeScenario.RetryAfter) * MsPerSecond))];
        Worst = Tries.MaxBy(attempt => attempt.Waiting)!;
        Longest = Tries.MaxBy(attempt => attempt.LongestWait.ToDouble())!.LongestWait;
    }

    public string Change { get; }

    public int Connections { get; }

    /// <summary>How long the report still runs, in milliseconds.</summary>
    public int ReportMs { get; }

    /// <summary>The lock timeout of each attempt in milliseconds, or 0 for no timeout.</summary>
    public int TimeoutMs { get; }

    /// <summary>How long the change keeps its lock, in milliseconds.</summary>
    public int WorkMs { get; }

    /// <summary>The attempts for one change. Only the last acquires the lock.</summary>
    public ImmutableArray<MigrationAttempt> Tries { get; }

    /// <summary>The attempt that blocks the most requests.</summary>
    public MigrationAttempt Worst { get; }

    /// <summary>The longest time that a request waits, in seconds.</summary>
    public Fraction Longest { get; }

    /// <summary>The number of schema changes, which all have the same timing.</summary>
    public int Changes => Change == SchemaChangeScenario.ExpandContract ? 2 : 1;

    /// <summary>When a change gets its lock, in seconds.</summary>
    public Fraction LockAfter => Fraction.Of(Tries[^1].EndMs - WorkMs, MsPerSecond);

    /// <summary>The total number of blocked requests, across all changes.</summary>
    public long Delayed => Changes * Tries.Sum(attempt => attempt.Waiting);

    /// <summary>
    /// The seconds from an attempt's start until a request finds no free connection, or null if none does.
    /// </summary>
    public Fraction? NoConnectionAfter =>
        Tries.FirstOrDefault(attempt => attempt.Waiting > Connections)?.SecondsUntil(Connections);

    /// <summary>Whether no request waits longer than 1 second.</summary>
    public bool Holds => Longest.Numerator <= Longest.Denominator;

    private IEnumerable<MigrationAttempt> TriesWith(int intervalMs)
    {
        var start = 0L;
        while (TimeoutMs > 0 && ReportMs - start > TimeoutMs)
        {
            yield return new MigrationAttempt(start, start + TimeoutMs, GetsLock: false, _rate);
            start += intervalMs;
        }

        yield return new MigrationAttempt(start, Math.Max(start, ReportMs) + WorkMs, GetsLock: true, _rate);
    }
}
