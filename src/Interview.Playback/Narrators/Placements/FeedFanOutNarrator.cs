using Interview.Playback.Drawing;
using Interview.Playback.Narrators.Clusters;
using Interview.Questions.Stories;
using Interview.Simulation.Scenarios.FeedFanOut;

namespace Interview.Playback.Narrators.Placements;

/// <summary>Draws smaller and larger accounts above a few of their followers' feeds, and the total load.</summary>
internal sealed class FeedFanOutNarrator : ClusterSceneNarrator
{
    private const int CelebrityFollowers = 1_000_000;
    private const int SmallAccountFeeds = 2;
    private const int EventsPerSize = 2;

    private static readonly string[] Feeds = CreateNames("Feed ", 6);

    protected override string[] Hues => ["inserts", "lookups"];

    protected override string Stage => $"{JoinRow(Groups.Select(GetName))} / {JoinRow(Feeds)} / Feed store";

    private FeedFanOutModel Model => field ??= new FeedFanOutModel(Settings);

    private AccountSize[][] Groups => field ??=
    [
        .. Model.Sizes
            .GroupBy(size => HasSetting("delivery", "hybrid") ? size.IsPulled : size.Followers >= CelebrityFollowers)
            .Select(group => group.ToArray()),
    ];

    private double CheapestThreshold => GetFact("cheapest-threshold");

    public override ScenarioResult Summarize() => new(
        GetOutcome(),
        $"Feeds take {Prose.FormatNumber((double)Model.Operations)} operations a second, "
            + $"and the store {(InvariantHolds ? "keeps up" : "falls behind")}.",
        $"[0|{Prose.FormatNumber((double)Model.Inserts)} inserts] + "
            + $"[1|{Prose.FormatNumber((double)Model.Lookups)} lookups] "
            + $"{(InvariantHolds ? '≤' : '>')} {Settings.Highlight("capacity", "/s")}",
        new("Largest fan-out", $"{FormatCompact(GetFact("largest-post"))} inserts"),
        new("Accounts pulled", FormatCompact(Model.Sizes.Where(size => size.IsPulled).Sum(size => size.Accounts))),
        new("Pull is cheaper from", CheapestThreshold > 0 ? $"{FormatCompact(CheapestThreshold)} followers" : "Never"));

    protected override IEnumerable<Moment> BuildMoments()
    {
        yield return CreateStep(
            null,
            $"The feed store can handle {Prose.FormatNumber(Model.Capacity)} operations a second.",
            $"A user opens the feed {Prose.FormatCount(GetInt("visits"), "time")} a day.",
            $"Feed store: handles {FormatCompact(Model.Capacity)}/s");
        foreach (var group in Groups)
        {
            yield return NarrateGroup(group);
        }

        yield return CreateStep(
            null,
            $"In total, that's {Prose.FormatNumber((double)Model.Operations)} operations a second, "
            + $"and the store {(InvariantHolds ? "keeps up" : "falls behind")}.",
            DescribeCheapestDelivery(),
            $"{JoinNames(Feeds)} -> Feed store: load",
            $"Feed store: gets {FormatCompact((double)Model.Operations)}/s, "
                + $"handles\u00a0{FormatCompact(Model.Capacity)}/s{MarkWrong(!InvariantHolds)}");
    }

    private string DescribeCheapestDelivery()
    {
        if (double.IsNaN(CheapestThreshold))
        {
            return "Here, it's cheapest to copy every post.";
        }

        return $"It's cheapest to look up accounts with {Prose.FormatNumber(CheapestThreshold)} "
            + "followers or more: they post more often than their followers open the feed.";
    }

    private Moment NarrateGroup(AccountSize[] group)
    {
        var name = GetName(group);
        var feeds = JoinNames(group == Groups[^1] ? Feeds : Feeds[..SmallAccountFeeds]);
        var rate = FormatCompact((double)group.Sum(Model.OperationsOf));
        var sizesSoFar = Model.Sizes.IndexOf(group[^1]) + 1;
        var last = Events[(EventsPerSize * sizesSoFar) - 1];
        if (group[0].IsPulled)
        {
            return CreateStep(
                last,
                $"Accounts with {name} are looked up on each visit.",
                $"That's {rate} lookups a second.",
                $"{feeds} -> {name}: lookups",
                $"{name}: read on every visit, {rate}\u00a0lookups/s");
        }

        return CreateStep(
            last,
            $"Posts from accounts with {name} are copied into feeds.",
            $"That's {rate} inserts a second.",
            $"{name} -> {feeds}: inserts",
            $"{name}: each post is copied, {rate}\u00a0inserts/s");
    }

    private static string GetName(AccountSize[] group) => group.Length == 1
        ? $"{FormatCompact(group[0].Followers)} followers"
        : $"{FormatCompact(group[0].Followers)} to {FormatCompact(group[^1].Followers)} followers";

    private static string FormatCompact(double number)
    {
        if (number >= 1e6)
        {
            return $"{Prose.FormatNumber(number / 1e6)}M";
        }

        if (number >= 1e3)
        {
            return $"{Prose.FormatNumber(number / 1e3)}K";
        }

        return Prose.FormatNumber(number);
    }
}
