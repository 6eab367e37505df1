using System.Globalization;
using Interview.Architecture.Tests;
using Interview.Simulation.Kernel.Runs;
using Interview.Simulation.Scenarios;
using Interview.Simulation.Tests.Scenarios;

namespace Interview.Simulation.Tests.Promises;

/// <summary>Scenario names and values must stay compatible, because links and questions refer to them.</summary>
public sealed class PromisedScenarioTests
{
    [Fact]
    public void Every_link_to_a_scenario_of_a_release_still_shows_the_same()
    {
        var offered = ScenarioCatalog.All.SelectMany(Entries).ToHashSet(StringComparer.Ordinal);

        Promised.StillWorks("scenarios.txt", offered, entry => Works(entry.Split(' ', 3)) ?? offered.Contains(entry));
    }

    /// <summary>Lists a scenario's compatibility entries: its ID, and each element's kind, name, and values.</summary>
    private static IEnumerable<string> Entries(IScenario scenario) =>
    [
        $"{scenario.Id} version {scenario.Version}",
        $"{scenario.Id} default {Settings.Read(scenario, "").Settings.Query}",
        $"{scenario.Id} run {RunLink.Write(Ran.Scenario(scenario).Id)}",
        .. scenario.Parameters.Select(parameter =>
            $"{scenario.Id} setting {parameter.Name}={Values(scenario, parameter)}"),
        .. scenario.Predictions.Select(asked =>
            $"{scenario.Id} prediction {asked.Fact}{(asked.Choices.IsEmpty ? "" : $"={Joined(asked.Choices)}")}"),
        .. scenario.Facts.Select(fact => $"{scenario.Id} fact {fact.Name}"),
        .. scenario.Invariants.Select(invariant => $"{scenario.Id} invariant {invariant.Name}"),
    ];

    private static string Values(IScenario scenario, Parameter parameter) => parameter switch
    {
        // This parameter can reach its maximum only if the one that bounds it is as large.
        WholeNumber { AtMost: { } other } whole =>
            $"{whole.Min}..{whole.Max} with {RaiseBound(scenario, other, whole.Max)}",
        WholeNumber whole => $"{whole.Min}..{whole.Max}",
        DecimalNumber number => string.Create(
            CultureInfo.InvariantCulture, $"{number.Min:0.############}..{number.Max:0.############}"),
        OneOf one => Joined(one.Values),
        Switch => $"{Switch.Off}|{Switch.On}",
    };

    /// <summary>The query that raises a bound, and the one that bounds it in turn.</summary>
    private static string RaiseBound(IScenario scenario, string name, long value) =>
        scenario.Parameters.Single(parameter => parameter.Name == name) is WholeNumber { AtMost: { } next }
            ? $"{name}={value}&{RaiseBound(scenario, next, value)}"
            : $"{name}={value}";

    private static string Joined(IEnumerable<string> values) => string.Join('|', values);

    /// <summary>
    /// Determines whether an entry's URL still works, allowing added values. Returns null for a name-only entry.
    /// </summary>
    private static bool? Works(string[] entry)
    {
        if (ScenarioCatalog.Find(entry[0]) is not { } scenario)
        {
            return false;
        }

        var (name, values) = entry[2].Split('=', 2) is [var before, var after] ? (before, after) : (entry[2], "");
        return entry[1] switch
        {
            "default" => HasDefaults(scenario, entry[2]),
            "version" => int.Parse(entry[2], CultureInfo.InvariantCulture) <= scenario.Version,
            "run" => IsUnderstood(scenario, entry[2]),
            "setting" => TakesAll(scenario, name, values.Split(" with ")),
            "prediction" => scenario.Predictions.Any(asked => asked.Fact == name && (values.Length == 0
                || asked.Choices.IsEmpty || !values.Split('|').Except(asked.Choices, StringComparer.Ordinal).Any())),
            _ => null,
        };
    }

    private static bool HasDefaults(IScenario scenario, string query)
    {
        var today = Settings.Read(scenario, "").Settings.Query.Split('&');
        return !query.Split('&').Except(today, StringComparer.Ordinal).Any();
    }

    /// <summary>
    /// Determines whether a link reproduces its run, or is from an older version, which its page reports.
    /// </summary>
    private static bool IsUnderstood(IScenario scenario, string link)
    {
        try
        {
            var run = RunLink.Read(link);
            return run.Version < scenario.Version || !ScenarioCatalog.Repeat(run).Trace.Events.IsEmpty;
        }
        catch (Exception refused) when (refused is FormatException or ArgumentOutOfRangeException)
        {
            return false;
        }
    }

    private static bool TakesAll(IScenario scenario, string name, string[] valuesAndOther) =>
        valuesAndOther[0].Split(valuesAndOther[0].Contains("..", StringComparison.Ordinal) ? ".." : "|").All(value =>
        {
            var query = string.Join('&', valuesAndOther.Skip(1).Prepend($"{name}={value}"));
            return Settings.Read(scenario, query).Notices.IsEmpty;
        });
}
