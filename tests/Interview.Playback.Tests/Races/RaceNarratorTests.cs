using Interview.Playback.Narrators;
using Interview.Playback.Narrators.Races;
using Interview.Playback.Races;
using Interview.Playback.Widgets;
using Interview.Simulation.Kernel.Runs;
using Interview.Simulation.Races;
using Interview.Simulation.Scenarios;

namespace Interview.Playback.Tests.Races;

/// <summary>The widget's programs are written apart from the scenarios' models, so each checks the other.</summary>
public sealed class RaceNarratorTests
{
    private const int RunsPerSetting = 8;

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

            Assert.Equal(narrator.Verdict.Holds, narrator.Summarize().Outcome != DesignOutcome.Breaks);
            Assert.NotEmpty(RaceMarkup.Create(narrator.View).Script);
            for (var seed = 1UL; seed <= RunsPerSetting; seed++)
            {
                var steered = scenario.Model(settings).Run(new SeededChooser(seed), 60);
                if (narrator.Replay(steered.Choices) is { } run)
                {
                    Assert.True(run.IsComplete);
                    Assert.Equal(
                        steered.Properties.Any(property => property.Standing == PropertyStanding.Broken),
                        narrator.View.Race.GetOutcome(run.Last) == RaceOutcome.Fails);
                }
            }
        });
    }

    [Theory]
    [InlineData("lost-update", "", 6, 4, null)]
    [InlineData("lost-update", "isolation=read-committed", 14, 12, "6 interleavings")]
    [InlineData("write-skew", "", 20, 18, "6 interleavings")]
    [InlineData("duplicate-delivery", "", 20, 18, null)]
    [InlineData("outbox-relay", "", 6, 2, null)]
    [InlineData("outbox-relay", "relay=by-number", 30, 2, null)]
    public void A_count_that_differs_from_the_questions_is_explained(
        string id, string query, int orders, int failures, string? note)
    {
        var scenario = ScenarioCatalog.Find(id)!;
        var view = RaceNarrator.Find(scenario, Settings.Read(scenario, query).Settings)!.View;

        Assert.Equal(orders, view.Race.Total);
        Assert.Equal(failures, view.Race.Count(RaceOutcome.Fails));
        Assert.Matches(note ?? "^$", view.Note);
    }

    [Theory]
    [InlineData("BAAA"), InlineData("ABAA"), InlineData("AABA"), InlineData("AAAB")]
    public void Moving_the_reader_sets_start_times_that_give_that_order(string order)
    {
        var key = FrameKey.Parse(ScenarioCatalog.Find("row-lock-readers")!, $"writer=4&selected={order}");

        Assert.Empty(key.Selection);
        Assert.Equal(RaceSelection.Parse(order).Order, RaceNarrator.Find(key.Scenario, key.Settings)!.View.Run.Order);
    }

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
