using Interview.Playback.Drawing;
using Interview.Questions.Stories;
using Interview.Simulation.Scenarios.FeedFanOut;
using static Interview.Playback.Drawing.BarsScene;

namespace Interview.Playback.Narrators.Placements;

/// <summary>
/// Narrates feed fan-out. Each account size takes one unit of scene time, and the total takes the last.
/// </summary>
internal sealed class FeedFanOutNarrator : Narrator
{
    private FeedFanOutModel Model => field ??= new FeedFanOutModel(Settings);

    private int Sizes => Model.Sizes.Length;

    public override double GetTime(int number) => (number / 2) + 1;

    public override StageScene Draw(Situation situation)
    {
        var parts = Model.Sizes.Select((size, index) => new BarSegment((double)Model.OperationsOf(size))
        {
            From = index,
            To = index + 1,
            Hue = size.IsPulled ? 1 : 0,
        }).ToArray();
        var sizes = Model.Sizes.Zip(parts, (size, part) => new Column(part)
        {
            Name =
            [
                FormatCompact(size.Accounts),
                $"× {FormatCompact(size.Followers)}",
                size.IsPulled ? "pulled" : "pushed",
            ],
            Label = FormatCompact(part.Value),
        });
        var sum = new Column(
            [
                .. parts.Select((part, index) =>
                    part with { From = Sizes + ((double)index / Sizes), To = Sizes + ((index + 1.0) / Sizes) }),
            ])
        {
            Name = ["Feeds", "total"],
            Label = FormatCompact((double)Model.Operations),
        };
        return new BarsScene(
            "Operations per second, by accounts × followers",
            Model.Capacity,
            $"the store can handle {FormatCompact(Model.Capacity)}",
            [.. sizes, sum])
        {
            End = Sizes + 1,
            LimitFrom = Sizes,
        };
    }

    public override ScenarioResult Summarize() => new(
        GetOutcome(),
        $"Feeds take {Prose.FormatNumber((double)Model.Operations)} operations a second, "
            + $"and the store {(IsKept ? "keeps up" : "falls behind")}.",
        $"[0|{Prose.FormatNumber((double)Model.Inserts)} inserts] + "
            + $"[1|{Prose.FormatNumber((double)Model.Lookups)} lookups] "
            + $"{(IsKept ? '≤' : '>')} {Settings.Highlight("capacity", "/s")}",
        new("Largest fan-out", $"{FormatCompact(GetFact("largest-post"))} inserts"),
        new("Accounts pulled", FormatCompact(Model.Sizes.Where(size => size.IsPulled).Sum(size => size.Accounts))),
        new(
            "Pull is cheaper from",
            GetFact("cheapest-threshold") is > 0 and var count ? $"{FormatCompact(count)} followers" : "Never"));

    protected override IEnumerable<Moment> BuildMoments()
    {
        var pushed = Model.Sizes.Count(size => !size.IsPulled);
        yield return NarrateAt(
            0,
            $"The feed store can handle {Prose.FormatNumber(Model.Capacity)} operations a second.",
            $"A user opens the feed {Prose.FormatCount(GetInt("visits"), "time")} a day.");
        if (pushed > 0)
        {
            yield return NarrateAt(
                pushed,
                $"Posts from accounts with up to {Prose.FormatNumber(Model.Sizes[pushed - 1].Followers)} followers are "
                + "copied into feeds.",
                $"That's {Prose.FormatNumber((double)Model.Inserts)} inserts a second.");
        }

        if (pushed < Sizes)
        {
            yield return NarrateAt(
                Sizes,
                $"Accounts with {Prose.FormatNumber(Model.Sizes[pushed].Followers)} followers or more are looked up on "
                + "each visit.",
                $"That's {Prose.FormatNumber((double)Model.Lookups)} lookups a second.");
        }

        yield return NarrateAt(
            Sizes + 1,
            $"In total, that's {Prose.FormatNumber((double)Model.Operations)} operations a second, "
            + $"and the store {(IsKept ? "keeps up" : "falls behind")}.",
            double.IsNaN(GetFact("cheapest-threshold"))
                ? "Here, it's cheapest to copy every post."
                : $"It's cheapest to look up accounts with {Prose.FormatNumber(GetFact("cheapest-threshold"))} "
                    + "followers or more: they post more often than their followers open the feed.");
    }

    private static string FormatCompact(double number) =>
        number >= 1e6 ? $"{Prose.FormatNumber(number / 1e6)}M"
            : number >= 1e3 ? $"{Prose.FormatNumber(number / 1e3)}K"
            : Prose.FormatNumber(number);
}
