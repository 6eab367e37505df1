using Interview.Playback.Narrators;
using Interview.Playback.Runs;
using Interview.Playback.Search;
using Interview.Playback.Stage;
using Interview.Playback.Widgets;
using Interview.Simulation.Scenarios;
using Interview.Architecture.Tests;

namespace Interview.Playback.Tests;

public sealed class WidgetFrameTests
{
    internal static readonly SituationRunCache RunCache = new();

    public static TheoryData<string> SteerableScenarios =>
        [.. ScenarioCatalog.All.OfType<IPlayableScenario>().Select(scenario => scenario.Id)];

    public static TheoryData<string> Scenarios => [.. ScenarioCatalog.All.Select(scenario => scenario.Id)];

    [Theory]
    [MemberData(nameof(Scenarios))]
    public void Every_scenario_has_controls_a_legend_and_a_challenge(string id)
    {
        var widget = CreateWidget(id);

        Assert.NotEmpty(widget.Story!.Controls);
        Assert.InRange(widget.Story.Legend.Count, 2, 4);
        Assert.Matches(@"^This assumes that .{20,120}\.$", widget.Story.Assumptions);
        Assert.NotEmpty(widget.Challenges);
        Assert.All(widget.Controls, control => Assert.InRange(control.Values.Length, 2, 70));
    }

    [Theory]
    [MemberData(nameof(Scenarios))]
    [Trait("Category", "Slow")]
    public void The_result_is_a_short_sentence_that_agrees_with_the_verdicts(string id)
    {
        var widget = CreateWidget(id);
        var runs = new Dictionary<Settings, ScenarioRun>();

        Assert.All(ListExtremes(widget).Concat(ListRandom(widget)).Distinct().Select(each => each.Query), query =>
        {
            var settings = Settings.Read(widget.Scenario, query).Settings;
            var frame = WidgetFrame.Create(widget, settings, GetRun);

            Assert.Matches(@"^[^a-z].{14,88}\.$", string.Concat(frame.Sentence.Select(span => span.Text)));
            Assert.Matches("^.{5,90}$", string.Concat(frame.Formula.Select(span => span.Text)));
            Assert.True(frame is { Figures.Count: 2 or 3 } or { Race.Tiles.Length: > 0 }, "No figures or tiles.");
            Assert.All(
                frame.Figures, figure => Assert.Matches("^.{1,22}: .{1,16}$", $"{figure.Label}: {figure.Value}"));
            Assert.DoesNotMatch("NaN|Infinity", frame.ToJson());
            var verdict = Narrator.Create(widget.Story, settings, GetRun(settings)).Verdict;
            Assert.False(
                !verdict.Holds && frame.Outcome == DesignOutcome.Holds, "A broken invariant is shown in green.");
            Assert.Contains(frame.Outcome.ToString().ToLowerInvariant(), widget.Story!.Legend.Keys.Append("normal"));
        });

        ScenarioRun GetRun(Settings settings) =>
            runs.TryGetValue(settings, out var run) ? run : runs[settings] = widget.Scenario.Run(settings, seed: 1);
    }

    [Theory]
    [MemberData(nameof(Scenarios))]
    [Trait("Category", "Sampled")]
    public void No_preset_solves_a_challenge(string id)
    {
        var widget = CreateWidget(id);

        Assert.All(Sweep.Sample(widget.Presets), preset =>
            Assert.DoesNotContain(null, CreateFrame(widget, preset.Query).ChallengeHints));
    }

    [Theory]
    [MemberData(nameof(Scenarios))]
    public void A_main_control_or_a_tap_changes_the_opening_verdict(string id)
    {
        var widget = CreateWidget(id);
        var opening = CreateFrame(widget, widget.Presets[0].Query);

        var changes = widget.Controls.Where(control => control.Hue is not null)
            .SelectMany(control => control.Values.Select(value => $"{control.Name}={value}"))
            .Concat(opening.Outcome == DesignOutcome.Normal ? opening.Taps : []);

        Assert.Contains(changes, change => CreateFrame(widget, $"{change}&{opening.Query}").Outcome != opening.Outcome);
    }

    [Theory]
    [MemberData(nameof(Scenarios))]
    public void An_unknown_parameter_leaves_the_page_on_its_defaults(string id)
    {
        var widget = CreateWidget(id);

        var view = ScenarioView.Parse(widget.Scenario, widget.Story, "?utm_source=x", RunCache);

        Assert.Equal(Settings.Read(widget.Scenario, widget.Story!.Defaults).Settings, view.State.Settings);
    }

    [Theory]
    [MemberData(nameof(SteerableScenarios))]
    [Trait("Category", "Slow")]
    public void No_search_breaks_a_design_that_is_shown_in_green(string id)
    {
        var widget = CreateWidget(id);
        var green = ListExtremes(widget).Distinct().Select(settings => settings.Query)
            .Where(query => !query.Contains("view=cluster", StringComparison.Ordinal)) // It has the sandbox's search.
            .Where(query => !query.Contains("view=voting", StringComparison.Ordinal)) // It offers no search.
            .Where(query => CreateFrame(widget, query).Outcome == DesignOutcome.Holds);

        Assert.All(green, query =>
        {
            var view = ScenarioView.Parse(
                widget.Scenario, widget.Story, $"{query}&find=shortest&find-states=5000", RunCache);
            var model = ((IPlayableScenario)widget.Scenario).Model(view.State.Settings);

            var search = RunSearch.Execute(view, model, TestContext.Current.CancellationToken);

            Assert.True(search.Answer.Choices is null, search.Brief);
            Assert.Equal(search.IsProof, search.Brief.EndsWith(widget.Story!.Assumptions!, StringComparison.Ordinal));
        });
    }

    internal static WidgetFrame CreateFrame(WidgetDefinition widget, string query)
    {
        var key = FrameKey.Parse(widget.Scenario, query);
        return WidgetFrame.Create(widget, key.Settings, other => key.Scenario.Run(other, key.Seed), key.Selection);
    }

    internal static WidgetDefinition CreateWidget(string id) =>
        new(ScenarioCatalog.Find(id)!, ShippedContent.Bank.Stories.Single(story => story.Slug == id));

    private static IEnumerable<Settings> ListExtremes(WidgetDefinition widget) =>
        from preset in widget.Presets
        from control in widget.Controls
        from value in control.IsSlider ? [control.Values[0], control.Values[^1]] : control.Values
        select Settings.Read(widget.Scenario, preset.Query).Settings.With(control.Name, value).Settings;

    private static IEnumerable<Settings> ListRandom(WidgetDefinition widget)
    {
        var random = new Random(1);
        return Enumerable.Range(0, 40).Select(_ => Settings.Read(widget.Scenario, widget.Controls.Select(
            control => KeyValuePair.Create(control.Name, control.Values[random.Next(control.Values.Length)])))
            .Settings);
    }
}
