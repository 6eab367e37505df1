namespace Interview.Simulation.Scenarios.LeaseAndFence;

/// <summary>The times at which the leaseholders act, in milliseconds.</summary>
internal sealed class LeaseTimes(LeaseStory story)
{
    /// <summary>The time between B's read and its write, as in <see cref="LeaseStory.WriteOfBMs"/>.</summary>
    private const long WorkOfBMs = 2000;

    /// <summary>Returns when A's lease expires, given its renewals so far.</summary>
    public long EndOfLease(LeaseState state) => state.Renewals == 0
        ? story.Granted.EndsAtMs
        : story.Granted.RenewalAt(state.Renewals) + story.Granted.TtlMs;

    /// <summary>Returns the time of A's next action, or <c>long.MaxValue</c> if it has none.</summary>
    public long DueA(LeaseState state) => state.A switch
    {
        HolderStep.Works when state.Renewals < story.Renewals => story.Granted.RenewalAt(state.Renewals + 1),
        HolderStep.Works => story.PausedAtMs,
        HolderStep.Paused => story.WriteOfAMs,
        HolderStep.Resumed => state.AtMs,
        _ => long.MaxValue,
    };

    /// <summary>Returns the time of B's next action, or <c>long.MaxValue</c> if it has none.</summary>
    public long DueB(LeaseState state) => state.B switch
    {
        HolderStep.Waits => EndOfLease(state),
        HolderStep.Announces or HolderStep.Reads => Math.Max(state.AtMs, EndOfLease(state) + story.WaitOfBMs),
        HolderStep.Works => EndOfLease(state) + story.WaitOfBMs + WorkOfBMs,
        _ => long.MaxValue,
    };
}
