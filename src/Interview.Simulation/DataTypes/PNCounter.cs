namespace Interview.Simulation.DataTypes;

/// <summary>A counter CRDT that supports increments and decrements, using two grow-only counters.</summary>
/// <remarks>
/// M. Shapiro et al., INRIA RR-7506, 2011, section 3.1.3. It can't enforce a bound such as "never below 0": two
/// replicas can each take the last unit.
/// </remarks>
internal sealed record PNCounter : IMergeable<PNCounter>
{
    private readonly GCounter _up;
    private readonly GCounter _down;

    private PNCounter(GCounter up, GCounter down)
    {
        _up = up;
        _down = down;
    }

    /// <summary>A counter at 0.</summary>
    public static PNCounter Zero { get; } = new(GCounter.Zero, GCounter.Zero);

    /// <summary>The sum of increments minus the sum of decrements.</summary>
    public long Value => _up.Value - _down.Value;

    /// <summary>Returns the counter after a replica increments or decrements it.</summary>
    /// <param name="replica">The local replica's ID.</param>
    /// <param name="by">The amount to add; negative to decrement.</param>
    public PNCounter Add(int replica, long by) => by >= 0
        ? new PNCounter(_up.Add(replica, by), _down)
        : new PNCounter(_up, _down.Add(replica, -by));

    /// <inheritdoc/>
    public PNCounter Merge(PNCounter other) => new(_up.Merge(other._up), _down.Merge(other._down));
}
