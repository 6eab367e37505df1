namespace Interview.Simulation.Programs;

/// <summary>Where a shared variable is stored.</summary>
public enum Storage
{
    /// <summary>A number in a database row.</summary>
    Row,

    /// <summary>A row with a unique key. Its value is 0 until it's inserted, and then 1.</summary>
    Marker,

    /// <summary>A Redis key. A missing key counts as 0.</summary>
    Key,

    /// <summary>A table of numbered events. It has no value of its own.</summary>
    Queue,
}
