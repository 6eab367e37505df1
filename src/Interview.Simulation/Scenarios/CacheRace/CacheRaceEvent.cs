namespace Interview.Simulation.Scenarios.CacheRace;

/// <summary>What a message carries, or what happens when one arrives.</summary>
public enum CacheRaceEvent
{
    /// <summary>The cache answers that it has no price.</summary>
    Miss,

    /// <summary>The message carries the old price.</summary>
    OldPrice,

    /// <summary>The message carries the new price.</summary>
    NewPrice,

    /// <summary>The writer deletes the price from the cache.</summary>
    Delete,

    /// <summary>The reader gets the old price, and stalls.</summary>
    Stall,

    /// <summary>The cache rejects the reader's price.</summary>
    Rejection,
}
