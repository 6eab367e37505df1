namespace Interview.Simulation.Histories.Sessions;

/// <summary>The consistency guarantees that a store can provide within a client session.</summary>
public enum SessionGuarantee
{
    /// <summary>A read sees every earlier write of its session.</summary>
    ReadYourWrites,

    /// <summary>A read sees all that an earlier read of its session saw.</summary>
    MonotonicReads,

    /// <summary>The writes of a session take effect in the order of the session.</summary>
    MonotonicWrites,

    /// <summary>A write takes effect after the writes that its session had read before.</summary>
    WritesFollowReads,
}
