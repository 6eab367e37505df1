using Interview.Simulation.Races;
using Interview.Simulation.Scenarios;
using Interview.Simulation.Traces;

namespace Interview.Simulation.Tests.Scenarios;

/// <summary>
/// Runs scenarios with query-string settings and inspects the results. An invalid setting fails the test.
/// </summary>
internal static class Ran
{
    /// <summary>Enough for a write and a read on 7 replicas, with every crash and restart.</summary>
    private const int MaxEvents = 72;

    public static ScenarioRun Scenario(string id, string query = "", ulong seed = 1) =>
        Scenario(ScenarioCatalog.Find(id)!, query, seed);

    public static ScenarioRun Scenario(IScenario scenario, string query = "", ulong seed = 1)
    {
        var reading = Settings.Read(scenario, query);
        Assert.Empty(reading.Notices);
        return scenario.Run(reading.Settings, seed);
    }

    /// <summary>The value of a fact.</summary>
    public static FactValue Value(this ScenarioRun run, string name) => run.Find(name)!.Value;

    /// <summary>A fact as a learner reads it.</summary>
    public static string Fact(this ScenarioRun run, string name) => run.Value(name).Text;

    /// <summary>The verdict on an invariant.</summary>
    public static InvariantVerdict Verdict(this ScenarioRun run, string invariant) =>
        run.Verdicts.Single(verdict => verdict.Invariant.Name == invariant);

    /// <summary>Whether every invariant holds.</summary>
    public static bool Holds(this ScenarioRun run) => run.Verdicts.All(verdict => verdict.Holds);

    /// <summary>Determines whether the run's trace contains a violation.</summary>
    public static bool ShowsViolation(this ScenarioRun run) =>
        run.Trace.Events.Any(happened => happened.Kind == TraceEventKind.Violation);

    public static FactValue Value(string id, string query, string name) => Scenario(id, query).Value(name);

    public static string Fact(string id, string query, string name) => Scenario(id, query).Fact(name);

    public static bool Holds(string id, string query, string invariant) =>
        Scenario(id, query).Verdict(invariant).Holds;

    /// <summary>The events of a run in <see cref="Outline"/>.</summary>
    public static string[] Lines(string id, string query, ulong seed = 1) => [.. Scenario(id, query, seed).Lines()];

    /// <summary>Asserts that the given text is accepted as the fact's value.</summary>
    public static void Says(string said, string id, string query, string name)
    {
        var value = Value(id, query, name);
        Assert.True(value.IsMatchedBy(said), $"{name} is {value.Text}, not {said}.");
    }

    /// <summary>
    /// Asserts that a run is short enough to read, and shows a violation if and only if an invariant fails.
    /// </summary>
    public static void Check(ScenarioRun run)
    {
        var query = run.Id.Parameters;
        var events = run.Trace.Events;
        var times = events.Select(happened => happened.AtMicroseconds).OfType<long>().ToArray();

        Assert.True(run.Holds() != run.ShowsViolation(), $"{query}: holds and violation are both {run.Holds()}");

        // A race is read as cards instead, each of which has four events.
        var maxEvents = run.Result is RaceWitnesses ? 2 * MaxEvents : MaxEvents;
        Assert.True(events.Length >= 1 && events.Length <= maxEvents, $"{query}: {events.Length} events");
        Assert.True(times.Order().SequenceEqual(times), $"{query}: time goes back");
        Assert.All(events, happened => Assert.EndsWith(".", happened.Text, StringComparison.Ordinal));
        Assert.All(run.Verdicts, verdict => Assert.EndsWith(".", verdict.Reason, StringComparison.Ordinal));
    }
}
