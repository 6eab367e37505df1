using System.Globalization;
using Interview.Architecture.Tests;
using Interview.Playback.Drawing;
using Interview.Playback.Narrators;
using Interview.Playback.Widgets;
using Interview.Simulation.Scenarios;

namespace Interview.Playback.Tests;

public sealed class RequestsSceneTests
{
    [Theory]
    [InlineData("rate-limit", "bound-minute")]
    [InlineData("circuit-breaker", "failed-calls")]
    [InlineData("stampede", "store-load")]
    [InlineData("health-checks", "failed")]
    public void The_picture_opens_on_the_number_that_decides(string id, string fact) =>
        Assert.All(Sample(id), example =>
        {
            var time = example.Narrator.Summarize().Time;

            Assert.Equal(example.GetFact(fact), example.Scene.Phases.First(phase => time <= phase.To).Server.End, 0.01);
        });

    // Streams are continuous, while the models count whole calls, so some sums are only close.
    [Theory]
    [InlineData("rate-limit", "bound-minute", "GateToServer", 0)]
    [InlineData("retry-storm", "total-successes", "ServerToClients", 0)]
    [InlineData("health-checks", "failed", "ServerToGate", 0.05)]
    [InlineData("reconnect-storm", "attempts", "GateToServer RetryLoop", 0.02)]
    [InlineData("circuit-breaker", "refused-calls failed-probes", "TurnBack", 0.02)]
    public void The_streams_add_up_to_the_facts(string id, string facts, string routes, double tolerance) =>
        Assert.All(Sample(id), example =>
        {
            var scene = example.Scene;
            var kinds = routes.Split(' ').Select(Enum.Parse<FlowRoute>).ToList();
            var starts = scene.Phases.Select(phase => phase.To).Prepend(scene.Begin);
            var expected = facts.Split(' ').Sum(example.GetFact);

            var amounts = scene.Phases.Zip(starts, (phase, from) =>
                (phase.To - from) * phase.Flows.Where(flow => kinds.Contains(flow.Kind)).Sum(flow => flow.Rate));

            Assert.Equal(expected, amounts.Sum(), tolerance == 0 ? 1e-6 : 1 + (tolerance * expected));
        });

    [Fact]
    public void A_bucket_is_never_overdrawn_or_overfilled() => Assert.All(Sample("rate-limit"), example =>
        Assert.All(example.Scene.Phases, phase => Assert.InRange(phase.Gate.End, 0, phase.Gate.Capacity!.Value)));

    [Theory]
    [InlineData("rate-limit", "algorithm=token-bucket", "burst", "Holds Breaks")]
    [InlineData("rate-limit", "algorithm=sliding", "nodes", "Holds Breaks")]
    [InlineData("rate-limit", "algorithm=sliding&counter=shared", "nodes", "Holds")]
    [InlineData("circuit-breaker", "breaker=consecutive", "open", "Holds Unavailable")]
    [InlineData("circuit-breaker", "breaker=consecutive&rate=1", "open", "Unavailable Holds Unavailable")]
    [InlineData("circuit-breaker", "breaker=none", "outage", "Lucky Breaks")]
    [InlineData("circuit-breaker", "breaker=ratio&rate=1", "threshold", "Holds Breaks")]
    [InlineData("circuit-breaker", "breaker=ratio&rate=1&threshold=11", "outage", "Lucky Breaks")]
    [InlineData("retry-storm", "", "load", "Holds Breaks")]
    [InlineData("retry-storm", "layers=3", "load", "Holds Lucky Breaks")]
    [InlineData("retry-storm", "backoff=on&attempts=5", "load", "Holds Lucky Breaks")]
    [InlineData("retry-storm", "shedding=on", "attempts", "Holds")]
    [InlineData("stampede", "", "rate", "Holds Unavailable Breaks")]
    [InlineData("stampede", "policy=single-flight&keys=1000", "jitter", "Breaks Holds")]
    [InlineData("reconnect-storm", "", "clients", "Holds Unavailable Breaks")]
    [InlineData("health-checks", "", "interval", "Holds Breaks")]
    [InlineData("health-checks", "", "servers", "Breaks Holds")]
    [InlineData("backlog", "", "rate", "Holds Breaks")]
    [InlineData("backlog", "", "capacity", "Breaks Holds")]
    public void Raising_a_setting_changes_the_color_in_order(string id, string query, string setting, string expected)
    {
        var widget = CreateWidget(id);
        var settings = Settings.Read(widget.Scenario, query).Settings;

        var outcomes = widget.Controls.Single(control => control.Name == setting).Values
            .Select(value => new Example(widget, settings.With(setting, value).Settings).Narrator.Summarize().Outcome)
            .ToList();

        var zones = outcomes.Where((outcome, index) => index == 0 || outcome != outcomes[index - 1]);
        Assert.Equal(expected, string.Join(' ', zones));
    }

    private static WidgetDefinition CreateWidget(string id) =>
        new(ScenarioCatalog.Find(id)!, ShippedContent.Bank.Stories.Single(story => story.Slug == id));

    private static IEnumerable<Example> Sample(string id)
    {
        var widget = CreateWidget(id);
        var random = new Random(1);

        // A breaker with a pool of threads has another picture.
        var hasPool = id == "circuit-breaker";
        var controls = widget.Controls.Where(control => !hasPool || control.Name is not ("timeout" or "threads"));
        var withoutPool = hasPool ? "timeout=0&threads=0&" : "";
        return Enumerable.Range(0, 200)
            .Select(_ => string.Join('&', controls.Select(
                control => $"{control.Name}={control.Values[random.Next(control.Values.Length)]}")))
            .Concat(widget.Presets.Select(preset => preset.Query))
            .Select(query => new Example(widget, Settings.Read(widget.Scenario, withoutPool + query).Settings));
    }

    private sealed class Example(WidgetDefinition widget, Settings settings)
    {
        private readonly ScenarioRun _run = widget.Scenario.Run(settings, seed: 1);

        public Narrator Narrator => Narrator.Create(widget.Story, settings, _run);

        public RequestsScene Scene => (RequestsScene)Narrator.Draw(Narrator.Narrate(""));

        public double GetFact(string name) => double.Parse(_run.Find(name)!.Value.Text, CultureInfo.InvariantCulture);

        public override string ToString() => settings.Query;
    }
}
