using System.ComponentModel;

namespace Interview.Simulation.Formulas.Leases;

public sealed partial record LockServer
{
    /// <summary>Issues no fencing token. Superseded by <see cref="Acquire"/>.</summary>
    [EditorBrowsable(EditorBrowsableState.Never)]
    public LockServer Asked(string client, int ttlMs, long nowMs) =>
        Acquire(client, ttlMs, nowMs) with { FencingToken = FencingToken };

    /// <summary>Superseded by <see cref="Release"/>.</summary>
    [EditorBrowsable(EditorBrowsableState.Never)]
    public LockServer Released(string client) => Release(client);

    /// <summary>Superseded by <see cref="Restart"/>.</summary>
    [EditorBrowsable(EditorBrowsableState.Never)]
    public LockServer Forgetful() => Restart();

    /// <summary>Superseded by <see cref="AdvanceClock"/>.</summary>
    [EditorBrowsable(EditorBrowsableState.Never)]
    public LockServer Jumped(long byMs) => AdvanceClock(byMs);
}
