using System.Collections.Immutable;
using Interview.Playback.Drawing;
using Interview.Questions.Stories;
using Interview.Simulation.Formulas.Hashing;
using Interview.Simulation.Scenarios.Ring;

namespace Interview.Playback.Narrators.Placements;

internal sealed class RingNarrator : Narrator
{
    private const int KeysPerDot = 100;
    private const int End = 4;
    private const int MaxTappableServers = 16;

    private static readonly int[] KeysInRingOrder =
        [.. Enumerable.Range(0, RingPlacement.Keys).OrderBy(key => Md5Position.Of($"key-{key}"))];

    /// <summary>
    /// One sample key per hundred with the same old and new server, so that the piles match the counts.
    /// </summary>
    private int[] Dots => field ??=
    [
        .. KeysInRingOrder.Index()
            .GroupBy(key => (Placement.After[key.Item] * Placement.NodesBefore) + Placement.Before[key.Item])
            .OrderBy(group => group.Key)
            .SelectMany(group => group)
            .Chunk(KeysPerDot)
            .Select(keys => keys[KeysPerDot / 2])
            .Order()
            .Select(key => key.Item),
    ];

    private RingPlacement Placement => field ??= RingPlacement.Of(Settings);

    private int Moved => Placement.Movement().Moved;

    private string ChangedServer => $"S{Placement.Numbers[^1] + 1}";

    private bool IsUneven => !Holds("balanced");

    private bool HasLittleChurn => GetFact("needless") <= RingFacts.MaxNeedless;

    /// <summary>A hash that moves between the first two servers under hash mod N.</summary>
    private int ExampleHash => Placement.Numbers.Length;

    private bool EndsUneven => GetFact("imbalance-after") > RingFacts.MaxLoad;

    private double IdealShare =>
        HashingExpectation.MovedAtLeast(Placement.NodesBefore, Placement.NodesAfter).Value.ToDouble();

    private string Imbalance => EndsUneven
        ? $"one {Node} ends up with {Prose.FormatNumber(GetFact("imbalance-after"))}× its share"
        : $"one {Node} started with {Prose.FormatNumber(GetFact("imbalance"))}× its share";

    public override IReadOnlyList<Slot> Slots => [Item, Node];

    private Slot Item => GetSlot("item", "key");

    private Slot Node => GetSlot("node", "server");

    public override double GetTime(int number)
    {
        if (number == 0)
        {
            return 1;
        }

        return number < Events.Count - 1 ? 3 : End;
    }

    public override StageScene Draw(Situation situation)
    {
        int[] before = [.. Dots.Select(key => Placement.Numbers[Placement.Before[key]])];
        int[] after = [.. Dots.Select(key => Placement.Numbers[Placement.After[key]])];
        var had = CountKeys(Placement.Before);
        var has = CountKeys(Placement.After);
        var moving = Enumerable.Range(0, Dots.Length).Where(dot => before[dot] != after[dot]).ToList();

        // The first dots follow the moves of the keys that the trace mentions.
        int[] first = [];
        foreach (var stored in Events.Where(runEvent => runEvent.Mentions(" stores ")))
        {
            var way = moving.Except(first)
                .Where(dot => $"n{before[dot]}" == stored.Cause!.Lane && $"n{after[dot]}" == stored.Lane);
            first = [.. first, .. way.Take(1)];
        }

        return new RingScene(before, after, [.. first.Union(moving)], Placement.Numbers[^1])
        {
            End = End,
            Scale = $"a dot is {Item.FormatCount(KeysPerDot)}",
            Servers =
            [
                .. had.Select((keys, server) => new RingScene.Server(
                    $"S{server + 1}", keys, has[server], EndsUneven && has[server] == has.Max(), FindTarget(server))),
            ],
            Rules = [DescribeRule(Placement.NodesBefore), DescribeRule(Placement.NodesAfter)],
            Result =
            [
                $"{FormatShare(Moved)} moved",
                GetFact("needless") == 0 && EndsUneven
                    ? "but the load is uneven"
                    : $"{FormatShare(Moved - GetFact("needless"))} had to",
            ],
        };
    }

    public override ScenarioResult Summarize()
    {
        var detail = (GetFact("needless") > 0, IsUneven) switch
        {
            (true, false) when HasLittleChurn => $"only {Prose.FormatNumber(GetFact("needless"))} of them needlessly",
            (true, _) when !HasLittleChurn =>
                $"{Prose.FormatNumber(GetFact("needless"))} of them needlessly, between unchanged {Node.Plural}",
            (_, true) => $"but {Imbalance}",
            _ => $"all {(Placement.Adds ? "to" : "from")} {ChangedServer}, and the load stays balanced",
        };
        return new(
            InvariantHolds ? Outcome.Holds : Outcome.Breaks,
            $"{Prose.FormatNumber(Moved)} of {Prose.FormatNumber(RingPlacement.Keys)} {Item.Plural} move, {detail}.",
            $"Ideal: 1 ÷ {(Placement.Adds ? $"({Settings.Highlight("n")} + 1)" : Settings.Highlight("n"))} "
                + $"{Equation.FormatResult(100 * IdealShare)}% move. Here: [scheme|{FormatShare(Moved)}]",
            new($"Source {Node.Plural}", Prose.FormatNumber(GetFact("donors"))),
            new($"Fullest {Node} before", $"{Prose.FormatNumber(GetFact("imbalance"))}× its share"),
            new($"Fullest {Node} after", $"{Prose.FormatNumber(GetFact("imbalance-after"))}× its share"))
        {
            Hint = HasSetting("scheme", "mod")
                ? $"Red: moved needlessly, as {ExampleHash} mod {Placement.NodesBefore} = "
                    + $"{ExampleHash % Placement.NodesBefore} becomes {ExampleHash} mod {Placement.NodesAfter} = "
                    + $"{ExampleHash % Placement.NodesAfter}."
                : $"Colors are {Node.Plural}. Inner ring: before. Outer: after.",
            Taps = [.. Placement.Numbers.Select(FindTarget).OfType<TapTarget>().Select(target => target.Change)],
        };
    }

    protected override IEnumerable<Moment> BuildMoments()
    {
        yield return NarrateAt(
            0, $"{Placement.NodesBefore} servers share {Prose.FormatNumber(RingPlacement.Keys)} keys.", Scheme);
        yield return NarrateAt(
            1,
            $"{ChangedServer} {(Placement.Adds ? "joins" : "leaves")}.",
            Placement.Adds ? "Ideally, only the keys it takes over move." : "Ideally, only its keys move.");
        yield return NarrateAt(
            End,
            GetFact("needless") > 0
                ? $"{Prose.FormatNumber(Moved)} keys move, and {Prose.FormatNumber(GetFact("needless"))} of "
                    + "them needlessly."
                : $"{Prose.FormatNumber(Moved)} keys move, all {(Placement.Adds ? "to" : "from")} {ChangedServer}.",
            IsUneven
                ? $"{(GetFact("needless") > 0 ? "And" : "But")} the load is uneven: {Imbalance}."
            : !HasLittleChurn
                ? "Those just move between servers that didn't change. In a cache, each is a miss."
                : GetFact("imbalance-after") < 1.005 ? "The load is even: every server has about its share."
                : "The load is even enough: "
                    + $"the fullest server has {Prose.FormatNumber(GetFact("imbalance-after"))} times its share.");
    }

    private string Scheme => Settings.Text("scheme") switch
    {
        "mod" => "A key's server is its hash modulo the number of servers.",
        "ring" => $"Each server has {Prose.FormatCount(GetInt("v"), "random point")} on a ring, "
            + "and a key belongs to the next point clockwise.",
        "slots" => "Each key has a fixed slot, and each server owns some of the slots.",
        "jump" => "Jump hash maps each key straight to a server number, with no ring or table.",
        "rendezvous" => "Each key ranks all servers by a hash, and takes the first.",
        _ => "Maglev's servers take turns claiming the entries of a lookup table.",
    };

    private static string FormatShare(double keys) =>
        Prose.FormatPercent(Math.Round(keys / RingPlacement.Keys, keys < 2000 ? 3 : 2));

    private string DescribeRule(int servers) => Settings.Text("scheme") switch
    {
        "mod" => $"hash mod {servers}",
        "ring" => Prose.FormatCount(servers * GetInt("v"), "point"),
        "slots" => $"{Prose.FormatNumber(HashSlot.Count)} slots",
        _ => $"{servers} {Node.Plural}",
    };

    private int[] CountKeys(ImmutableArray<int> owners)
    {
        var counts = RingPlacement.Counts(owners, Placement.Numbers.Length);
        return [.. Placement.Numbers.Zip(counts).Order().Select(server => server.Second)];
    }

    private TapTarget? FindTarget(int server)
    {
        if (!Placement.Adds && server == Placement.Numbers[^1])
        {
            return new($"Bring S{server + 1} back, and add a {Node} instead", "change=add&leaving=0");
        }

        var last = Placement.NodesBefore - 1;
        var canLeave = server == last || (server < last && last < MaxTappableServers && !HasSetting("scheme", "jump"));
        return canLeave ? new($"Take S{server + 1} down", $"change=remove&leaving={server + 1}") : null;
    }
}
