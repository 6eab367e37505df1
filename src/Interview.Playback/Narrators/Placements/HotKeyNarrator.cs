using Interview.Playback.Drawing;
using Interview.Questions.Stories;
using Interview.Simulation.Scenarios.HotKey;
using static Interview.Playback.Drawing.BarsScene;

namespace Interview.Playback.Narrators.Placements;

/// <summary>
/// Narrates a hot key. Requests for other keys arrive until time 1, and those for the hot key until the end.
/// </summary>
internal sealed class HotKeyNarrator : Narrator
{
    private const int MaxColumns = 125;
    private const int End = 3;

    private HotKeyModel Model => field ??= HotKeyModel.Of(Settings);

    public override IReadOnlyList<Slot> Slots => [Item, Request, Node];

    private Slot Item => GetSlot("item", "key");

    private Slot Request => GetSlot("request", "request");

    private Slot Node => GetSlot("node", "shard");

    private string HotItems => Model.HotKeys == 1 ? $"hot {Item}" : $"top {Item.FormatCount(Model.HotKeys)}";

    /// <summary>Whether requests without the key load the busiest shard more than the hot keys do.</summary>
    private bool IsMostlyScattered => Model.Scattered > Model.Loads.GetHotKeyLoad(Model.Loads.Hottest);

    /// <summary>Whether the busiest shard is so close to the average that their labels would overlap.</summary>
    private bool IsEven => Model.Loads.HottestShare.Value * Model.Shards < 1.05 * Model.Loads.ShardsPerRequest;

    public override double GetTime(int number) => number < Events.Count - 1 ? 1 : End;

    public override StageScene Draw(Situation situation)
    {
        // If there are too many shards to draw, the busiest in each group represents it.
        var loads = Model.Loads;
        var shardsPerColumn = (Model.Shards + MaxColumns - 1) / MaxColumns;
        var shards = Enumerable.Range(0, Model.Shards).Chunk(shardsPerColumn)
            .Select(group => group.MaxBy(shard => loads.GetOtherKeysLoad(shard) + loads.GetHotKeyLoad(shard)));
        var columns = shards.Select(shard => CreateColumn(
            shard, loads.GetOtherKeysLoad(shard), loads.GetHotKeyLoad(shard), isHottest: shard == loads.Hottest));

        // Requests that a cache absorbs reach no shard, so the average can be less than a fair share.
        var average = loads.ShardsPerRequest / Model.Shards;
        var legend = IsMostlyScattered ? $"Purple: {Request.Plural} without the key" : $"Yellow: the {HotItems}";
        return new BarsScene(
            $"Load on {Node.FormatCount(Model.Shards)}. {legend}",
            100 * Math.Min(1, Model.Capacity),
            $"{Node.WithArticle} can take {Prose.FormatPercent(Math.Min(1, Model.Capacity))}",
            [.. columns])
        {
            End = End,
            Average = 100 * average,
            AverageText = $"average {Prose.FormatPercent(average)}",
        };
    }

    public override ScenarioResult Summarize() => new(
        GetOutcome(),
        $"The busiest {Node} gets {FormatShare("hottest-share")} of all {Request.Plural}, "
            + (InvariantHolds ? "and keeps up." : "and is overloaded."),
        $"[5|{Prose.FormatPercent(Model.Loads.GetHotKeyLoad(Model.Loads.Hottest))} {HotItems}] + "
            + $"[0|{Prose.FormatPercent(Model.Loads.GetOtherKeysLoad(Model.Loads.Hottest))} other {Item.Plural}] "
            + (Model.Scattered > 0 ? $"+ [1|{Prose.FormatPercent(Model.Scattered)} without the key] " : "")
            + $"{(InvariantHolds ? '≤' : '>')} [headroom|{Prose.FormatPercent(Math.Min(1, Model.Capacity))} capacity]",
        new("Hot key's traffic", FormatShare("top-share")),
        new("Reading it takes", Prose.FormatCount(GetFact("gathers"), "lookup")),
        new("Busiest vs. capacity", $"{Prose.FormatNumber(Model.Loads.HottestShare.Value / Model.Capacity)}×"))
    {
        Hint = GetInt("sized-for") > 0
            ? $"Each {Node}'s capacity is fixed: it's sized for a cluster of {GetInt("sized-for")}."
            : $"Total capacity is fixed, so fewer {Node.Plural} are bigger ones.",
    };

    protected override IEnumerable<Moment> BuildMoments()
    {
        yield return NarrateAt(
            0,
            $"{Prose.FormatNumber(GetInt("keys"))} profiles are spread over "
                + $"{Prose.FormatCount(Model.Shards, "shard")}.",
            $"A shard can take {Prose.FormatPercent(Math.Min(1, Model.Capacity))} of all requests.");
        yield return NarrateAt(1, $"The most popular profile gets {FormatShare("top-share")} of the requests.", Rule);
        var verdict = InvariantHolds ? "keeps up" : "that's too much";
        yield return NarrateAt(
            End, $"The busiest shard gets {FormatShare("hottest-share")}, and {verdict}.", CompareWithFairShare());
    }

    private Column CreateColumn(int shard, double otherKeysLoad, double hotKeyLoad, bool isHottest)
    {
        BarSegment[] segments =
        [
            new BarSegment(100 * Model.Scattered) { Hue = 1 },
            new BarSegment(100 * otherKeysLoad),
            new BarSegment(100 * hotKeyLoad) { From = 1, To = End, Hue = 5 },
        ];
        return new Column(Array.FindAll(segments, segment => segment.Value > 0))
        {
            Name = isHottest ? [$"{Node.Label} {shard + 1}"] : null,
            Label = isHottest && !IsEven ? FormatShare("hottest-share") : null,
        };
    }

    private string CompareWithFairShare()
    {
        var timesFair = GetFact("times-fair");
        var roundsToOne = timesFair < 1.005;
        var share = roundsToOne ? "its fair share" : $"{Prose.FormatNumber(timesFair)} times its fair share";
        var cause = IsMostlyScattered
            ? "A request without the key goes to every shard."
            : "A hash spreads keys, not popularity.";
        return InvariantHolds ? $"That's {share}, and within its capacity." : $"That's {share}. {cause}";
    }

    private string Rule => Settings.Text("remedy") switch
    {
        "salt" => $"It's split into {GetInt("k")} sub-keys, and a read has to gather them all.",
        "replicate" => $"It has {GetInt("k")} copies. A read can use any of them, and a write has to reach them all.",
        "local-cache" => $"The router's cache answers {Prose.FormatPercent(Model.Absorbed)} of those.",
        "coalescing" =>
            $"The router merges identical requests, which saves {Prose.FormatPercent(Model.Absorbed)} of those.",
        _ => "All of those go to one shard, no matter how many shards you have.",
    };

    private string FormatShare(string fact) => Prose.FormatPercent(GetFact(fact));
}
