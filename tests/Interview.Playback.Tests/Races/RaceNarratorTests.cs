using System.Globalization;
using Interview.Playback.Narrators;
using Interview.Playback.Narrators.Races;
using Interview.Playback.Races;
using Interview.Playback.Widgets;
using Interview.Simulation.Kernel.Runs;
using Interview.Simulation.Races;
using Interview.Simulation.Scenarios;

namespace Interview.Playback.Tests.Races;

/// <summary>A race's board, facts, and model have to tell the same story.</summary>
public sealed class RaceNarratorTests
{
    private const int RunsPerSetting = 8;
    private const StringComparison Ordinal = StringComparison.Ordinal;

    public static TheoryData<string> Ids =>
        [.. ScenarioCatalog.All.Where(RaceNarrator.Narrates).Select(scenario => scenario.Id)];

    [Theory, MemberData(nameof(Ids)), Trait("Category", "Sampled")]
    public void The_widget_fails_exactly_where_the_scenario_does(string id)
    {
        var scenario = (IPlayableScenario)ScenarioCatalog.Find(id)!;
        Assert.All(Sweep.Sample(ListQueries(scenario)), query =>
        {
            var settings = Settings.Read(scenario, query).Settings;
            var narrator = RaceNarrator.Find(scenario, settings)!;

            // A refused save isn't stored, but that's the version check at work.
            var isRefusal = id == "version-check" && narrator.Summarize().Outcome == DesignOutcome.Unavailable;
            Assert.Equal(narrator.Verdict.Holds || isRefusal, narrator.Summarize().Outcome != DesignOutcome.Breaks);
            Assert.NotEmpty(RaceMarkup.Create(narrator.View).Script);
            for (var seed = 1UL; seed <= RunsPerSetting; seed++)
            {
                var steered = scenario.Model(settings).Run(new SeededChooser(seed), 60);
                var run = narrator.Replay(steered.Choices);

                Assert.True(run.IsComplete);
                Assert.Equal(
                    steered.Properties.Any(property => property.Standing == PropertyStanding.Broken),
                    narrator.View.Race.GetOutcome(run.Last) == RaceOutcome.Fails
                        || (id == "version-check" && Race.ListRejected(run.Last).Any()));
            }
        });
    }

    [Theory, MemberData(nameof(Ids)), Trait("Category", "Sampled")]
    public void The_order_drawn_for_a_fact_ends_with_that_value(string id)
    {
        var scenario = ScenarioCatalog.Find(id)!;
        Assert.All(Sweep.Sample(ListQueries(scenario)), query =>
        {
            var settings = Settings.Read(scenario, query).Settings;
            var run = scenario.Run(settings, seed: 1);
            var checkedFacts = 0;
            foreach (var fact in run.Facts)
            {
                var selection = RaceSelection.FindWitness(run, fact.Definition.Name.Replace('-', '_'));
                var view = ((RaceNarrator)Narrator.Create(story: null, settings, run, selection)).View;
                if (ReadFromBoard(fact.Definition.Name, view, settings) is { } shown)
                {
                    Assert.Equal($"{fact.Definition.Name} = {fact.Value.Text}", $"{fact.Definition.Name} = {shown}");
                    checkedFacts++;
                }
            }

            Assert.True(checkedFacts > 0 || id == "version-check");
        });
    }

    [Theory]
    [InlineData("highest", "AABB")]
    [InlineData("100 - lowest + highest", "")]
    [InlineData("The lowest isn't asked: it ends at {highest}, not at the lowest.", "AABB")]
    [InlineData("if(clients = 2, 'lowest', highest)", "AABB")]
    public void The_first_fact_in_a_formula_or_a_headline_chooses_the_order(string formula, string selection)
    {
        var scenario = ScenarioCatalog.Find("lost-update")!;
        var run = scenario.Run(Settings.Read(scenario, "").Settings, seed: 1);

        Assert.Equal(selection, RaceSelection.FindWitness(run, formula));
    }

    [Theory]
    [InlineData("", "Service B is refused, and has to retry.", DesignOutcome.Unavailable)]
    [InlineData("arrival=lockstep&writers=3&retries=1", "Service C runs out of retries.", DesignOutcome.Unavailable)]
    [InlineData("arrival=lockstep&resend=blind", "without a fresh read", DesignOutcome.Breaks)]
    public void A_version_check_is_red_only_if_a_retry_cannot_succeed(
        string query, string sentence, DesignOutcome outcome)
    {
        var scenario = ScenarioCatalog.Find("version-check")!;
        var result = RaceNarrator.Find(scenario, Settings.Read(scenario, query).Settings)!.Summarize();

        Assert.Contains(sentence, result.Sentence, StringComparison.Ordinal);
        Assert.Equal(outcome, result.Outcome);
    }

    [Theory]
    [InlineData("BAAA"), InlineData("ABAA"), InlineData("AABA"), InlineData("AAAB")]
    public void Moving_the_reader_sets_start_times_that_give_that_order(string order)
    {
        var key = FrameKey.Parse(ScenarioCatalog.Find("row-lock-readers")!, $"writer=4&selected={order}");

        Assert.Empty(key.Selection);
        Assert.Equal(RaceSelection.Parse(order).Order, RaceNarrator.Find(key.Scenario, key.Settings)!.View.Run.Order);
    }

    [Fact]
    public void Two_ids_are_two_rows_of_one_table()
    {
        var scenario = ScenarioCatalog.Find("duplicate-delivery")!;
        var board = RaceNarrator.Find(scenario, Settings.Read(scenario, "id=delivery").Settings)!.View.Board;
        var commands = board.Cards.SelectMany(card => card.Commands).Select(command => command.Text).ToList();

        Assert.Contains("SELECT count(*) FROM processed WHERE id = 2;", commands);
        Assert.Contains("INSERT INTO processed VALUES (1) ON CONFLICT DO NOTHING;", commands);
        Assert.Contains("INSERT INTO processed VALUES (2) ON CONFLICT DO NOTHING;", commands);
    }

    /// <summary>Reads a fact off the board as a learner would, or returns null if it isn't there to read.</summary>
    private static string? ReadFromBoard(string fact, RaceView view, Settings settings)
    {
        if (view.IsExcerpt)
        {
            return null;
        }

        var ending = view.Board.Columns
            .Select(column => column.Read(view.Run.Last).Text.Replace('−', '-'))
            .ToList();
        var cards = view.Board.Cards;
        var aborted = Race.ListRejected(view.Run.Last).Count();
        var published = ending[^1].Split(' ').Where(id => id != "–").ToList();
        object? value = fact switch
        {
            "lowest" or "highest" or "lowest-stock" or "successes" or "final" => ending[0],
            "most-lost" => settings.Whole("clients") - aborted - Parse(ending[0]),
            "most-aborted" => aborted,
            "most-sold" when view.Board.Columns.Last().Name == "sold" => ending[^1],
            "most-sold" => settings.Whole("stock") - Parse(ending[0]),
            "order-takes" => cards.Count(card => card.Client == 0 && card.Result.StartsWith("Buys", Ordinal)),
            "fewest-on-call" => ending.Take(settings.Whole("doctors")).Sum(Parse),
            "most-effects" or "effects-in-sequence" => ending[^1],
            "blocked" => cards.Where(card => card.WaitsFor == 0).DistinctBy(card => card.Client).Count(),
            "messages" => published.Count,
            "most-skipped" => GetEventCount(settings) - published.Distinct(StringComparer.Ordinal).Count(),
            "schedules" or "orders" when view.Race.Total <= int.MaxValue => view.Race.Total,
            "wrong" or "violations" => view.Race.Count(RaceOutcome.Fails),
            _ => null,
        };
        return value?.ToString();
    }

    private static int GetEventCount(Settings settings) =>
        settings.Whole(settings.Text("relay") is "shared" or "by-key" ? "relays" : "transactions");

    private static int Parse(string text) => int.Parse(text, CultureInfo.InvariantCulture);

    /// <summary>Combines the first five values of each setting that affects the program.</summary>
    private static IEnumerable<string> ListQueries(IScenario scenario) => scenario.Parameters
        .Where(parameter => parameter.Name is not ("think" or "view"))
        .Select(parameter => WidgetControl.Create(parameter, ""))
        .Aggregate(
            Enumerable.Repeat("", 1),
            (queries, control) =>
                from query in queries
                from value in control.Values.Take(5)
                select $"{query}&{control.Name}={value}");
}
