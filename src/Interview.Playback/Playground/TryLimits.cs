namespace Interview.Playback.Playground;

/// <summary>The input size and time limits for playground checks.</summary>
public static class TryLimits
{
    public const int MaxMegabytes = 2;
    public const int MaxBytes = MaxMegabytes * 1024 * 1024;

    /// <summary>UTF-16 uses two bytes per character, plus a byte order mark.</summary>
    public const int MaxFileBytes = (2 * MaxBytes) + 2;

    public const int MaxOperations = 10_000;
    public const int MaxEvents = 10_000;
    public const int MaxProcesses = 100;
    public const int MaxRuns = 100;

    /// <summary>The session guarantees compare every pair of operations, and then every pair of those pairs.</summary>
    internal const int MaxSessionOperations = 200;

    /// <summary>The state limit for one search. An unfinished search is reported as such.</summary>
    public const int MaxStates = 200_000;

    /// <summary>How long a check may run.</summary>
    public static readonly TimeSpan CheckTimeout = TimeSpan.FromSeconds(5);

    /// <summary>How long a visitor waits for the result, including time in the queue.</summary>
    public static readonly TimeSpan TotalTimeout = TimeSpan.FromSeconds(10);

    public static string TooLargeMessage =>
        $"That's more than {MaxMegabytes} MB, the most we read. Try a shorter part.";
}
