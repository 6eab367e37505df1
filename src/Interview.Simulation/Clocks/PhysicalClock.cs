namespace Interview.Simulation.Clocks;

/// <summary>A physical clock with a fixed offset from true time.</summary>
/// <param name="Skew">The offset in the clock's time unit: positive if ahead, negative if behind.</param>
internal readonly record struct PhysicalClock(long Skew)
{
    /// <summary>Returns the clock's reading at a given true time.</summary>
    public long Read(long trueTime) => checked(trueTime + Skew);
}
