namespace Interview.Simulation.Scenarios.MultiLeader;

/// <summary>What a message between the regions carries, or what happens when one arrives.</summary>
public enum MultiLeaderEvent
{
    /// <summary>The message carries the west's write.</summary>
    CopyOfEggs,

    /// <summary>The message carries the east's write.</summary>
    CopyOfMilk,

    /// <summary>The home region answers with the order of the writes.</summary>
    Order,

    /// <summary>A region discards the write that arrives, because its own is later.</summary>
    Discarded,

    /// <summary>A client gets the acknowledgment for its write.</summary>
    Saved,
}
