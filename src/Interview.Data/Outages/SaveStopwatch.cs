namespace Interview.Data.Outages;

/// <summary>Measures how long one session has been waiting for a save, across retries. It isn't thread-safe.</summary>
/// <remarks>It uses timestamps, so that a jump of the wall clock isn't mistaken for a delay.</remarks>
internal sealed class SaveStopwatch(Guid session, TimeProvider time)
{
    /// <summary>Nodes retry every two seconds. After a longer gap, nothing shows that saves still fail.</summary>
    private static readonly TimeSpan MaxRetryGap = TimeSpan.FromSeconds(8);

    private readonly DateTimeOffset _startedAt = time.GetNow();
    private readonly long _startTimestamp = time.GetTimestamp();
    private DateTimeOffset _lastTriedAt;
    private TimeSpan _elapsedAtLastFailure;
    private bool _isTrying;

    /// <summary>The latest error, or null if no try has failed.</summary>
    public SaveFailure? Failure { get; private set; }

    /// <summary>Whether an answer has failed. Other writes can succeed while answers still don't.</summary>
    public bool HasUnsavedAnswer { get; set; }

    /// <summary>Whether the caller has stopped retrying.</summary>
    public bool IsAbandoned =>
        !_isTrying && time.GetElapsedTime(_startTimestamp) - _elapsedAtLastFailure > MaxRetryGap;

    /// <summary>The delay so far, or null if it's too short to count as an outage.</summary>
    public SaveDelay? FindDelay()
    {
        var elapsed = _isTrying ? time.GetElapsedTime(_startTimestamp) : _elapsedAtLastFailure;
        if (elapsed < SiteHeartbeat.MinOutage)
        {
            return null;
        }

        return new SaveDelay(session, new TimeRange(_startedAt, _startedAt + elapsed), _lastTriedAt);
    }

    public void BeginTry()
    {
        _isTrying = true;
        _lastTriedAt = time.GetNow();
    }

    public void RecordFailure(SaveFailure failure)
    {
        Failure = failure;
        _elapsedAtLastFailure = time.GetElapsedTime(_startTimestamp);
    }

    public void EndTry() => _isTrying = false;
}
