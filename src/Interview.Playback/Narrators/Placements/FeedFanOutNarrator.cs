using Interview.Playback.Drawing;
using Interview.Questions.Stories;
using Interview.Simulation.Scenarios.FeedFanOut;

namespace Interview.Playback.Narrators.Placements;

/// <summary>Draws one post of the largest account, and the total load. Its clock counts operations a second.</summary>
internal sealed class FeedFanOutNarrator : Narrator
{
    private const int CelebrityFollowers = 1_000_000;
    private const int EventsPerSize = 2;

    private FeedFanOutModel Model => field ??= new FeedFanOutModel(Settings);

    private AccountSize[][] Groups => field ??=
    [
        .. Model.Sizes
            .GroupBy(size => HasSetting("delivery", "hybrid") ? size.IsPulled : size.Followers >= CelebrityFollowers)
            .Select(group => group.ToArray()),
    ];

    private double CheapestThreshold => GetFact("cheapest-threshold");

    public override double GetTime(int number) =>
        (double)Model.Sizes.Take((number + 1) / EventsPerSize).Sum(Model.GetOperations);

    public override StageScene Draw(Situation situation)
    {
        var star = Model.Sizes[^1];
        var followers = FormatCompact(star.Followers);
        var delivery = star.IsPulled
            ? $"No copies: {followers} feeds look it up, on every visit"
            : $"{followers} copies, one in each follower's feed";
        var load = CreateLoad();
        return new FeedScene(!star.IsPulled, $"{followers} followers", delivery, load) { End = load.End };
    }

    public override ScenarioResult Summarize() => new(
        GetOutcome(),
        $"{DescribeWork()} takes {Prose.FormatNumber((double)Model.Operations)} operations a second, "
            + $"and the store {(InvariantHolds ? "keeps up" : "falls behind")}.",
        $"[0|{Prose.FormatNumber((double)Model.Inserts)} inserts] + "
            + $"[1|{Prose.FormatNumber((double)Model.Lookups)} lookups] "
            + $"{(InvariantHolds ? '≤' : '>')} {Settings.Highlight("capacity", "/s")}",
        new("Largest fan-out", $"{FormatCompact(GetFact("largest-post"))} inserts"),
        new("Accounts pulled", FormatCompact(Model.Sizes.Where(size => size.IsPulled).Sum(size => size.Accounts))),
        new("Pull is cheaper from", CheapestThreshold > 0 ? $"{FormatCompact(CheapestThreshold)} followers" : "Never"));

    protected override IEnumerable<Moment> BuildMoments()
    {
        yield return NarrateAt(
            0,
            $"The feed store can handle {Prose.FormatNumber(Model.Capacity)} operations a second.",
            $"A user opens the feed {Prose.FormatCount(GetInt("visits"), "time")} a day.");
        foreach (var group in Groups)
        {
            yield return NarrateGroup(group);
        }

        yield return NarrateAt(
            (double)Model.Operations,
            $"In total, that's {Prose.FormatNumber((double)Model.Operations)} operations a second, "
            + $"and the store {(InvariantHolds ? "keeps up" : "falls behind")}.",
            DescribeCheapestDelivery());
    }

    private MeterScene CreateLoad()
    {
        var operations = (double)Model.Operations;
        var balance = FormatCompact(Math.Abs(Model.Capacity - operations));
        return new MeterScene(
            Model.Capacity,
            $"All accounts: the store handles {FormatCompact(Model.Capacity)}/s",
            $"{balance}/s {(InvariantHolds ? "to spare" : "too many")}",
            !InvariantHolds,
            [.. Groups.Select(CreatePart)])
        {
            End = Math.Max(Model.Capacity, operations),
        };
    }

    private MeterScene.Part CreatePart(AccountSize[] group, int index)
    {
        var operations = (double)group.Sum(Model.GetOperations);
        var rate = $"{FormatCompact(operations)} {(group[0].IsPulled ? "lookups" : "inserts")}/s";

        // Inserts and lookups have the formula's colors. A second part of the same kind gets a neutral one.
        var hue = group[0].IsPulled ? 1 : 0;
        var repeatsKind = index > 0 && group[0].IsPulled == Groups[0][0].IsPulled;
        return new(operations, rate, $"Accounts with {GetName(group)}: {rate}", repeatsKind ? 4 : hue);
    }

    private string DescribeWork() => Model switch
    {
        { Lookups: 0 } => "Copying every post",
        { Inserts: 0 } => "Looking up every account",
        _ => "The hybrid",
    };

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
        var rate = FormatCompact((double)group.Sum(Model.GetOperations));
        var sizesSoFar = Model.Sizes.IndexOf(group[^1]) + 1;
        var last = Events[(EventsPerSize * sizesSoFar) - 1];
        if (group[0].IsPulled)
        {
            return NarrateAt(
                last, $"Accounts with {name} are looked up on each visit.", $"That's {rate} lookups a second.");
        }

        return NarrateAt(
            last, $"Posts from accounts with {name} are copied into feeds.", $"That's {rate} inserts a second.");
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
