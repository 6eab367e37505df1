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
    private int[] Dots => field ??= SampleKeys();

    private RingPlacement Placement => field ??= RingPlacement.Of(Settings);

    private int Moved => Placement.Movement().Moved;

    private string ChangedServer => $"S{Placement.Numbers[^1] + 1}";

    private string Direction => Placement.Adds ? "to" : "from";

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
        var keysBefore = CountKeys(Placement.Before);
        var keysAfter = CountKeys(Placement.After);
        var moving = Enumerable.Range(0, Dots.Length).Where(dot => before[dot] != after[dot]).ToList();
        var tracedDots = FindTracedDots(moving, before, after);
        return new RingScene(before, after, [.. tracedDots.Union(moving)], Changed: Placement.Numbers[^1])
        {
            End = End,
            Scale = $"a dot is {Item.FormatCount(KeysPerDot)}",
            Servers =
            [
                .. keysBefore.Select((keys, server) => new RingScene.Server(
                    $"S{server + 1}",
                    keys,
                    keysAfter[server],
                    EndsUneven && keysAfter[server] == keysAfter.Max(),
                    FindTarget(server))),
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
        var servers = Placement.Adds ? $"({Settings.Highlight("n")} + 1)" : Settings.Highlight("n");
        var detail = DescribeMoveDetail();
        return new(
            InvariantHolds ? DesignOutcome.Holds : DesignOutcome.Breaks,
            $"{Prose.FormatNumber(Moved)} of {Prose.FormatNumber(RingPlacement.Keys)} {Item.Plural} move, {detail}.",
            $"Ideal: 1 ÷ {servers} "
                + $"{Equation.FormatResult(100 * IdealShare)}% move. Here: [scheme|{FormatShare(Moved)}]",
            new($"Source {Node.Plural}", Prose.FormatNumber(GetFact("donors"))),
            new($"Fullest {Node} before", $"{Prose.FormatNumber(GetFact("imbalance"))}× its share"),
            new($"Fullest {Node} after", $"{Prose.FormatNumber(GetFact("imbalance-after"))}× its share"))
        {
            Hint = DescribePicture(),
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
        var needless = GetFact("needless");
        yield return NarrateAt(
            End,
            needless > 0
                ? $"{Prose.FormatNumber(Moved)} keys move, and {Prose.FormatNumber(needless)} of them needlessly."
                : $"{Prose.FormatNumber(Moved)} keys move, all {Direction} {ChangedServer}.",
            ExplainVerdict());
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

    private int[] SampleKeys()
    {
        var keysByServers = KeysInRingOrder.Index()
            .GroupBy(key => (NewServer: Placement.After[key.Item], OldServer: Placement.Before[key.Item]))
            .OrderBy(group => group.Key)
            .SelectMany(group => group);
        var samples = keysByServers.Chunk(KeysPerDot).Select(keys => keys[KeysPerDot / 2]);
        return [.. samples.OrderBy(key => key.Index).Select(key => key.Item)];
    }

    private string DescribeMoveDetail()
    {
        var needless = GetFact("needless");
        if (needless > 0 && !HasLittleChurn)
        {
            return $"{Prose.FormatNumber(needless)} of them needlessly, between unchanged {Node.Plural}";
        }

        if (IsUneven)
        {
            return $"but {Imbalance}";
        }

        return needless > 0
            ? $"only {Prose.FormatNumber(needless)} of them needlessly"
            : $"all {Direction} {ChangedServer}, and the load stays balanced";
    }

    private string DescribePicture()
    {
        if (!HasSetting("scheme", "mod"))
        {
            return $"Colors are {Node.Plural}. Inner ring: before. Outer: after.";
        }

        var before = $"{ExampleHash} mod {Placement.NodesBefore} = {ExampleHash % Placement.NodesBefore}";
        var after = $"{ExampleHash} mod {Placement.NodesAfter} = {ExampleHash % Placement.NodesAfter}";
        return $"Red: moved needlessly, as {before} becomes {after}.";
    }

    private string ExplainVerdict()
    {
        if (IsUneven)
        {
            var conjunction = GetFact("needless") > 0 ? "And" : "But";
            return $"{conjunction} the load is uneven: {Imbalance}.";
        }

        if (!HasLittleChurn)
        {
            return "Those just move between servers that didn't change. In a cache, each is a miss.";
        }

        var imbalance = GetFact("imbalance-after");
        var roundsToOne = imbalance < 1.005;
        return roundsToOne
            ? "The load is even: every server has about its share."
            : $"The load is even enough: the fullest server has {Prose.FormatNumber(imbalance)} times its share.";
    }

    private string DescribeRule(int servers) => Settings.Text("scheme") switch
    {
        "mod" => $"hash mod {servers}",
        "ring" => Prose.FormatCount(servers * GetInt("v"), "point"),
        "slots" => $"{Prose.FormatNumber(HashSlot.Count)} slots",
        _ => $"{servers} {Node.Plural}",
    };

    /// <summary>Finds the dots that move first. They follow the moves of the keys that the trace mentions.</summary>
    private List<int> FindTracedDots(List<int> moving, int[] before, int[] after)
    {
        var dots = new List<int>();
        foreach (var stored in Events.Where(runEvent => runEvent.Mentions(" stores ")))
        {
            var index = moving.FindIndex(dot =>
                !dots.Contains(dot) && $"n{before[dot]}" == stored.Cause!.Lane && $"n{after[dot]}" == stored.Lane);
            if (index >= 0)
            {
                dots.Add(moving[index]);
            }
        }

        return dots;
    }

    /// <summary>Counts each server's keys, in the order of the servers' numbers.</summary>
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
        var canOthersLeave = last < MaxTappableServers && !HasSetting("scheme", "jump");
        var canLeave = server == last || (server < last && canOthersLeave);
        return canLeave ? new($"Take S{server + 1} down", $"change=remove&leaving={server + 1}") : null;
    }
}
