using Interview.Simulation.Traces;

namespace Interview.Simulation.Scenarios.LeaseAndFence;

/// <summary>The result of a <c>lease-and-fence</c> run. What only its widget needs is computed on first use.</summary>
public sealed class LeaseResult(Settings settings, LeaseStory story)
{
    private const long MinDurationMs = 25_000;

    public LeaseStory Story => story;

    public bool Renews => settings.IsOn(LeaseAndFenceScenario.Renewal);

    public double TtlSeconds => story.Granted.TtlMs / 1000.0;

    public double PauseStartSeconds => story.PausedAtMs / 1000.0;

    public double PauseSeconds => WriteSeconds - PauseStartSeconds;

    /// <summary>When A's write reaches storage.</summary>
    public double WriteSeconds => story.WriteOfAMs / 1000.0;

    /// <summary>When A's lease expires.</summary>
    public double ExpirySeconds => story.Last.EndsAtMs / 1000.0;

    /// <summary>How long after A stops B starts its work.</summary>
    public double TakeoverSeconds => story.TakeoverMs / 1000.0;

    /// <summary>The longest that B has to wait after A fails.</summary>
    public double FailoverSeconds => (story.Granted.TtlMs + story.WaitOfBMs) / 1000.0;

    /// <summary>The length of <see cref="FullTrace"/>, which leaves room after the last write.</summary>
    public long DurationMs => Math.Max(MinDurationMs, Math.Max(story.WriteOfAMs, story.WriteOfBMs) * 5 / 4);

    /// <summary>The run, continued until both clients are done. With a long TTL, it stops before B's turn.</summary>
    public Trace FullTrace => field ??= LeaseAndFenceTrace.Build(LeaseStory.Create(settings, DurationMs));

    /// <summary>The pauses that would lose a write, in seconds. Each possible pause is tried.</summary>
    public IReadOnlyList<int> UnsafePauses => field ??=
    [
        .. Enumerable.Range(0, LeaseAndFenceScenario.MaxPause + 1).Where(LosesWrite),
    ];

    private Settings WithoutCrash => field ??= settings.With(LeaseAndFenceScenario.Crash, Switch.Off).Settings;

    private bool LosesWrite(int pause) =>
        LeaseStory.Of(WithoutCrash.With(LeaseAndFenceScenario.Pause, $"{pause}").Settings).Lost is not null;
}
