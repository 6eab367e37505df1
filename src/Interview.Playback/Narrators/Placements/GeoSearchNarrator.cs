using Interview.Playback.Drawing;
using Interview.Questions.Stories;
using Interview.Simulation.Scenarios.GeoSearch;
using Interview.Simulation.Traces;

namespace Interview.Playback.Narrators.Placements;

/// <summary>Narrates a geospatial search. The scene's clock counts search events.</summary>
internal sealed class GeoSearchNarrator : Narrator
{
    /// <summary>The rider is a tenth of a cell from its eastern border.</summary>
    private const double RiderX = 0.4;

    /// <summary>The index receives a request two events before the rider receives its answer.</summary>
    private const int EventsFromLookupToAnswer = 2;

    public override IReadOnlyList<Slot> Slots => [Actor, Item];

    private GeoSearchModel Model => field ??= new GeoSearchModel(Settings);

    private RunEvent[] Answers => GetEvents(TraceEventKind.Receive, "Rider");

    private Slot Actor => GetSlot("actor", "rider");

    private Slot Item => GetSlot("item", "driver");

    public override double GetTime(int number) => number + 1;

    public override StageScene Draw(Situation situation)
    {
        // The run gives only the drivers' distances, in tenths of a cell. The nearer driver is across the eastern
        // border, so the other one is drawn to the west.
        var far = Model.Drivers[0];
        var near = Model.Drivers[1];
        var farPin = CreatePin(far, RiderX - (0.08 * far.Tenths), -0.06 * far.Tenths);
        var nearPin = CreatePin(near, RiderX + (0.1 * near.Tenths), 0);
        return new MapScene(
            new(Actor.Label, RiderX, 0),
            [
                farPin with { Look = IsFound(far) ? null : SceneStyle.Wrong },
                nearPin with { Look = IsFound(near) ? SceneStyle.Right : SceneStyle.Wrong },
            ],
            [.. Answers.Select(answer => GetTime(answer.Number - EventsFromLookupToAnswer))],
            $"A cell is {Prose.FormatNumber(Model.CellMeters)} m wide.",
            DescribeMisses())
        {
            End = Events.Count + 1,
        };
    }

    public override ScenarioResult Summarize() => new(
        GetOutcome(),
        DescribeMisses(),
        $"{Settings.Highlight("drivers", "/km²")} × ({Settings.Highlight("cell", " m")})² "
            + $"{Equation.FormatResult(Model.Density)} per cell on average",
        new("Cells per search", Prose.FormatNumber(Model.Cells)),
        new($"{Item.PluralLabel} per search", Prose.FormatNumber(Model.Compared)),
        new("Searches finding none", Prose.FormatPercent(Math.Round(Model.None, 4))))
    {
        Hint = $"The search only sees {Item.Plural} in the shaded cells.",
    };

    protected override IEnumerable<Moment> BuildMoments()
    {
        yield return NarrateAt(
            0,
            "A rider wants a car.",
            $"{Item.PluralLabel} are indexed by cell, "
                + $"and a cell has {Prose.FormatCount(Model.Density, $"free {Item}")} on average.");
        foreach (var (ring, answer) in Answers.Index())
        {
            var found = answer["nearest"] switch
            {
                null => $"It finds no nearer {Item} there.",
                "none" => $"No {Item} is there.",
                var nearest => $"The nearest {Item} so far is {nearest}.",
            };
            yield return NarrateAt(
                answer,
                ring == 0 ? $"The search reads the {Actor}'s own cell." : $"It reads the next {8 * ring} cells.",
                found);
        }

        yield return NarrateAt(Events.Count + 1, DescribeMisses(), ExplainStop());
    }

    private string DescribeMisses()
    {
        if (Model.IsExact)
        {
            return $"No search misses the nearest {Item}.";
        }

        var share = GetFact("missed");
        var percent = share < 0.0001 ? "Under 0.01%" : Prose.FormatPercent(Math.Round(share, 4));
        return $"{percent} of searches miss the nearest {Item}.";
    }

    private string ExplainStop()
    {
        if (Model.IsExact)
        {
            return "It only stops once no other cell can have a nearer one, "
                + $"after {Prose.FormatNumber(GetFact("cells"))} cells on average.";
        }

        var cells = Model.LastRing == 0 ? "that cell" : "those nine cells";
        var frequency = InvariantHolds ? "rarely" : "too often";
        return $"It stops at {cells}, and the nearest {Item} is {frequency} outside. You allow 1% of searches to miss.";
    }

    private bool IsFound(FreeDriver driver) => driver.Ring < Answers.Length;

    private MapScene.MapPin CreatePin(FreeDriver driver, double x, double y) => new(
        driver.Name,
        x,
        y,
        IsFound(driver) ? GetTime(Answers[driver.Ring].Number) : Events.Count + 1,
        $"{Prose.FormatNumber(driver.Tenths * Model.CellMeters / 10.0)} m");
}
