namespace Interview.Simulation.Clusters;

/// <summary>A network's delivery guarantees in the absence of faults.</summary>
/// <remarks>
/// These match the three networks of Stateright's actor models, whose state counts the tests reproduce.
/// </remarks>
public enum Network
{
    /// <summary>Each link is FIFO. Even an ignored message is delivered, because it blocks the next one.</summary>
    Ordered,

    /// <summary>Messages arrive once, in any order. A message that its receiver would ignore stays in flight.</summary>
    Unordered,

    /// <summary>
    /// Messages arrive in any order, any number of times. A dropped message never arrives again unless it is resent.
    /// </summary>
    UnorderedDuplicating,
}
