using System.Collections.Immutable;
using Interview.Simulation.Traces;

namespace Interview.Playback.Steering;

/// <summary>Which nodes are on each side of a partition. A trace has this only as text.</summary>
internal static class PartitionSides
{
    /// <summary>
    /// Infers a partition's sides from roles such as "node on side A", or text such as "S1 is cut off from S2". Falls
    /// back to two halves.
    /// </summary>
    public static ImmutableArray<ImmutableArray<string>> Infer(Trace trace, TraceEvent cut)
    {
        var lanes = trace.Lanes;
        var lanesWithSide = lanes.Where(lane => lane.Role.Contains(" side ", StringComparison.Ordinal)).ToList();
        if (lanesWithSide.Count > 0)
        {
            var sides = lanesWithSide.GroupBy(lane => lane.Role[^1], lane => lane.Id);
            return [.. sides.Select(side => side.ToImmutableArray())];
        }

        if (cut.Text.Split(" is cut off from ") is [_, var others])
        {
            var otherIds = GetIds(lanes).Where(id => others.Contains(id, StringComparison.Ordinal));
            return [[lanes[cut.Lane].Id], [.. otherIds]];
        }

        var middle = lanes.Length / 2;
        return [[.. GetIds(lanes[..middle])], [.. GetIds(lanes[middle..])]];
    }

    private static IEnumerable<string> GetIds(ImmutableArray<Lane> lanes) => lanes.Select(lane => lane.Id);
}
