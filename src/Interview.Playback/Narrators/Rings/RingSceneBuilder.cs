using System.Collections.Immutable;
using Interview.Playback.Drawing;
using Interview.Simulation.Formulas.Hashing;
using Interview.Simulation.Scenarios.Ring;
using static Interview.Playback.Narrators.Rings.RingScene;

namespace Interview.Playback.Narrators.Rings;

/// <summary>Draws a placement of keys.</summary>
/// <param name="item">What the keys are called.</param>
/// <param name="node">What the servers are called.</param>
internal sealed class RingSceneBuilder(RingPlacement placement, Slot item, Slot node)
{
    private const int MaxLabeledPoints = 16;
    private const int MaxTappableServers = 11;
    private const int BandSegments = 250;

    /// <summary>Sample keys that are about evenly spaced around the ring.</summary>
    private static readonly int[] BandKeys =
    [
        .. Enumerable.Range(0, RingPlacement.Keys).OrderBy(RingPlacement.GetPosition)
            .Chunk(RingPlacement.Keys / BandSegments).Select(keys => keys[keys.Length / 2]),
    ];

    private bool IsRing => placement.Scheme == "ring";

    private bool HasFewPoints => placement.NodesBefore * placement.Points <= MaxLabeledPoints;

    public RingScene Build(int followedKey) => new(ListServers(), [.. PickKeys().Select(CreateKey)], followedKey)
    {
        End = placement.Changes ? MovedAt : PlacedAt,
        Changed = placement.Changes ? placement.Numbers[^1] : null,
        Adds = placement.Adds,
        Rules = [DescribeRule(placement.NodesBefore), DescribeRule(placement.NodesAfter)],
        ShareTitle = $"Share of {item.Plural}",
        Points = IsRing && HasFewPoints ? [.. placement.CreateRing().Points.Select(CreatePoint)] : null,
        Bands = IsRing && !HasFewPoints ? [SampleBand(placement.Before), SampleBand(placement.After)] : null,
        Addition = placement.Changes ? null : CreateAddition(),
    };

    private static double ToFraction(UInt128 position) => (double)position / (double)UInt128.MaxValue;

    private static double ToShare(int keys) => (double)keys / RingPlacement.Keys;

    /// <summary>A ring shows the first keys, which a reader can follow.</summary>
    private IEnumerable<int> PickKeys() => IsRing ? Enumerable.Range(0, RingScenario.KeysShown) : PickInProportion();

    /// <summary>
    /// In buckets, a few arbitrary keys would suggest the wrong shares. So each key stands for an equal group, and
    /// together they match how many keys each server has, and how many stay.
    /// </summary>
    private List<int> PickInProportion()
    {
        var picked = new List<int>();
        var expectedToStay = 0.0;
        var groups = Enumerable.Range(0, RingPlacement.Keys).OrderBy(key => placement.After[key])
            .Chunk((RingPlacement.Keys / RingScenario.KeysShown) + 1);
        foreach (var group in groups)
        {
            expectedToStay += (double)group.Count(Stays) / group.Length;
            var shouldStay = picked.Count(Stays) < Math.Round(expectedToStay);
            picked.Add(ListTypicalKeys(group)
                .OrderBy(key => Stays(key) != shouldStay)
                .ThenBy(key => picked.Count(other => placement.Before[other] == placement.Before[key]))
                .First());
        }

        return picked;
    }

    /// <summary>One key for each common origin, of those that end up where the group's middle key does.</summary>
    private IEnumerable<int> ListTypicalKeys(int[] group)
    {
        var server = placement.After[group[group.Length / 2]];
        var keys = Array.FindAll(group, key => placement.After[key] == server);
        var minCount = keys.Length / (2 * placement.Numbers.Length);
        return keys.GroupBy(key => placement.Before[key])
            .Where(origin => origin.Count() >= minCount)
            .Select(origin => origin.First());
    }

    private bool Stays(int key) => placement.Before[key] == placement.After[key];

    private Server[] ListServers()
    {
        var count = placement.Numbers.Length;
        var before = RingPlacement.Counts(placement.Before, count);
        var after = RingPlacement.Counts(placement.After, count);
        var kept = new int[count];
        var needless = new int[count];
        for (var key = 0; key < RingPlacement.Keys; key++)
        {
            var from = placement.Before[key];
            var to = placement.After[key];
            if (from == to)
            {
                kept[to]++;
            }
            else if (from != placement.Changed && to != placement.Changed)
            {
                needless[to]++;
            }
        }

        return
        [
            .. placement.Numbers.Index().OrderBy(server => server.Item).Select(server => new Server(
                $"S{server.Item + 1}",
                ToShare(before[server.Index]),
                ToShare(after[server.Index]),
                ToShare(kept[server.Index]),
                ToShare(needless[server.Index]),
                placement.Changes && ToShare(after[server.Index]) * placement.NodesAfter > RingFacts.MaxLoad,
                FindTarget(server.Item))),
        ];
    }

    private TapTarget? FindTarget(int server)
    {
        var name = $"S{server + 1}";
        if (placement.Changes && server == placement.Numbers[^1])
        {
            return new(placement.Adds ? $"Undo adding {name}" : $"Bring {name} back", "change=none&leaving=0");
        }

        // Jump hashing can only remove the last server.
        var canLeave = placement.Scheme != "jump" || server == placement.NodesBefore - 1;
        if (!canLeave || placement.Numbers.Length > MaxTappableServers)
        {
            return null;
        }

        return new($"Remove {name}", $"change=remove&leaving={server + 1}");
    }

    private NewServer CreateAddition() => new(
        ToFraction(Md5Position.Of($"n{placement.NodesBefore}#0")),
        new TapTarget($"Add {node.WithArticle}", "change=add") { IsSuggested = true });

    private Key CreateKey(int key) => new(
        $"{item}-{key}",
        ToFraction(RingPlacement.GetPosition(key)),
        placement.Numbers[placement.Before[key]],
        placement.Numbers[placement.After[key]]);

    private Point CreatePoint(RingPoint point) => new(ToFraction(point.Position), placement.Numbers[point.Owner]);

    private int[] SampleBand(ImmutableArray<int> owners) => [.. BandKeys.Select(key => placement.Numbers[owners[key]])];

    private string DescribeRule(int servers) => placement.Scheme switch
    {
        "mod" => $"hash mod {servers}",
        "ring" => $"the next {(placement.Points > 1 ? "point" : node)} clockwise",
        "slots" => $"{Prose.FormatNumber(HashSlot.Count)} fixed slots",
        "jump" => "jump hashing",
        "rendezvous" => "the highest score",
        _ => "a Maglev table",
    };
}
