namespace Interview.Simulation.Designs;

/// <summary>The situation in which a design runs.</summary>
/// <param name="Traffic">The load as a multiple of the declared peak.</param>
/// <param name="MachineDown">The ID of a box that has lost one machine.</param>
/// <param name="IsZoneDown">Whether every box has lost a third of its machines, rounded up.</param>
public sealed record Conditions(double Traffic = 1, string? MachineDown = null, bool IsZoneDown = false)
{
    private const int Zones = 3;

    /// <summary>The copies that are left of the shard that's hit hardest. Infinite if there's no count.</summary>
    public double CountCopies(DesignBox box) => box.Copies is { } copies
        ? copies - CountLost(box, copies)
        : double.PositiveInfinity;

    /// <summary>The share of a box's shards that still have a copy.</summary>
    internal double GetLiveShare(DesignBox box)
    {
        if (CountCopies(box) != 0 || box.Shards is not { } shards)
        {
            return 1;
        }

        return 1 - ((double)CountLost(box, shards) / shards);
    }

    private int CountLost(DesignBox box, int machines)
    {
        if (IsZoneDown)
        {
            return (machines + Zones - 1) / Zones;
        }

        return MachineDown == box.Id ? 1 : 0;
    }
}
