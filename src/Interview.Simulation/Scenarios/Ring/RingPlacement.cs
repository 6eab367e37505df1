using System.Collections.Immutable;
using Interview.Simulation.Formulas.Hashing;

namespace Interview.Simulation.Scenarios.Ring;

/// <summary>The owners of 20,000 sample keys before and after a node is added or removed.</summary>
/// <param name="Scheme">How keys are placed: <c>mod</c>, <c>ring</c>, <c>slots</c>, and so on.</param>
/// <param name="NodesBefore">The number of nodes before the change. They're named from n0.</param>
/// <param name="NodesAfter">The number of nodes after the change: one more, one fewer, or the same.</param>
/// <param name="Points">The number of ring points (virtual nodes) per node.</param>
/// <param name="Before">The owner of each key before.</param>
/// <param name="After">The owner of each key after.</param>
public sealed record RingPlacement(
    string Scheme, int NodesBefore, int NodesAfter, int Points, ImmutableArray<int> Before, ImmutableArray<int> After)
{
    public const int Keys = 20_000;

    private static readonly LastValueCache<(string, int, int, int, int), RingPlacement> Placements = new();
    private static readonly string[] KeyNames = [.. Enumerable.Range(0, Keys).Select(i => $"key-{i}")];

    /// <summary>The hashes of the sample keys, which are the same in every run.</summary>
    private static readonly UInt128[] Positions = [.. KeyNames.Select(Md5Position.Of)];

    /// <summary>The node added or removed: the one with the highest index.</summary>
    public int Changed => Math.Max(NodesBefore, NodesAfter) - 1;

    /// <summary>The number in each node's name. The node that leaves comes last, whatever its number.</summary>
    public required ImmutableArray<int> Numbers { get; init; }

    public bool Adds => NodesAfter > NodesBefore;

    public bool Changes => NodesAfter != NodesBefore;

    public static RingPlacement Of(Settings settings)
    {
        var scheme = settings.Text(RingScenario.Scheme);
        var nodes = settings.Whole(RingScenario.Nodes);
        var after = settings.Text(RingScenario.Change) switch
        {
            "add" => nodes + 1,
            "remove" => nodes - 1,
            _ => nodes,
        };
        var points = scheme == "ring" ? settings.Whole(RingScenario.Points) : 1;

        // The value 0 selects the last node, which is the only one that jump hashing can remove.
        var leaving = after < nodes && scheme != "jump" ? settings.Whole(RingScenario.Leaving) : 0;
        return Placements.GetOrCreate(
            (scheme, nodes, after, points, leaving), () => Create(scheme, nodes, after, points, leaving));
    }

    private static RingPlacement Create(string scheme, int nodes, int after, int points, int leaving)
    {
        // The setting counts nodes from 1, and the node that leaves has to come last.
        bool IsLeaving(int number) => number + 1 == leaving;
        var numbers = Enumerable.Range(0, Math.Max(nodes, after)).OrderBy(IsLeaving).ToArray();
        var (ownersBefore, ownersAfter) = scheme switch
        {
            "mod" => ByRemainder(nodes, after),
            "ring" => ByRing(numbers[..nodes], numbers[..after], points),
            "jump" => ByScheme(NumberedNodes.ByJump, nodes, after),
            "rendezvous" => ByScheme(NumberedNodes.ByRendezvous, nodes, after),
            "maglev" => ByScheme(NumberedNodes.ByMaglev, nodes, after),
            _ => BySlot(nodes, after),
        };
        return new(scheme, nodes, after, points, ownersBefore, ownersAfter) { Numbers = [.. numbers] };
    }

    /// <summary>A sample key's position on the ring.</summary>
    public static UInt128 GetPosition(int key) => Positions[key];

    /// <summary>The ring with every node that's there before or after the change.</summary>
    public HashRing CreateRing() => new([.. Numbers.Select(number => $"n{number}")], Points, Md5Position.Of);

    internal string GetName(int node) => $"n{Numbers[node]}";

    internal KeyMovement Movement() => KeyMovement.Between(Before, After, Changed);

    /// <summary>Counts the keys that each node owns.</summary>
    public static ImmutableArray<int> Counts(ImmutableArray<int> owners, int nodes)
    {
        var counts = new int[nodes];
        foreach (var owner in owners)
        {
            counts[owner]++;
        }

        return [.. counts];
    }

    private static (ImmutableArray<int> Before, ImmutableArray<int> After) ByRemainder(int before, int after)
    {
        return ([.. Positions.Select(position => (int)(position % (uint)before))],
            [.. Positions.Select(position => (int)(position % (uint)after))]);
    }

    private static (ImmutableArray<int> Before, ImmutableArray<int> After) ByRing(int[] before, int[] after, int points)
    {
        // The two rings share the points of all nodes but one, and hashing them takes most of the time.
        var hashes = new Dictionary<string, UInt128>(before.Length * points, StringComparer.Ordinal);
        return (FindOwners(before), FindOwners(after));

        ImmutableArray<int> FindOwners(int[] numbers)
        {
            var ring = new HashRing([.. numbers.Select(number => $"n{number}")], points, HashOnce);
            return [.. Positions.Select(ring.GetOwner)];
        }

        UInt128 HashOnce(string point)
        {
            if (!hashes.TryGetValue(point, out var position))
            {
                position = Md5Position.Of(point);
                hashes.Add(point, position);
            }

            return position;
        }
    }

    private static (ImmutableArray<int> Before, ImmutableArray<int> After) BySlot(int before, int after)
    {
        var slots = KeyNames.Select(HashSlot.Of).ToArray();
        var table = SlotTable.Even(HashSlot.Count, before);
        var changed = (after - before) switch
        {
            > 0 => table.WithNode(),
            < 0 => table.WithoutLastNode(),
            _ => table,
        };
        return ([.. slots.Select(slot => table.Owners[slot])], [.. slots.Select(slot => changed.Owners[slot])]);
    }

    private static (ImmutableArray<int> Before, ImmutableArray<int> After) ByScheme(
        Func<int, Func<string, int>> scheme, int before, int after) =>
        ([.. KeyNames.Select(scheme(before))], [.. KeyNames.Select(scheme(after))]);
}
