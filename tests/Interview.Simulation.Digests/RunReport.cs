using System.Globalization;
using System.Text;
using Interview.Simulation.Scenarios;
using Interview.Simulation.Traces;

namespace Interview.Simulation.Digests;

/// <summary>Formats runs as text that must be identical across processes and build configurations.</summary>
public static class RunReport
{
    /// <summary>The digest line of a run: id, version, settings, seed, digest.</summary>
    public static string Line(ScenarioRun run) => string.Create(
        CultureInfo.InvariantCulture,
        $"{run.Id.Scenario} {run.Id.Version} {run.Id.Parameters} {run.Id.Seed} {run.Digest:x16}");

    /// <summary>Formats a run's facts, verdicts, and trace.</summary>
    public static string Words(ScenarioRun run)
    {
        var text = new StringBuilder();
        foreach (var fact in run.Facts)
        {
            text.Append(CultureInfo.InvariantCulture, $"{fact.Definition.Label}: {fact.Value.Text}\n");
        }

        foreach (var verdict in run.Verdicts)
        {
            text.Append(verdict.Holds ? "Kept: " : "Broken: ")
                .Append(CultureInfo.InvariantCulture, $"{verdict.Invariant.Text} {verdict.Reason}\n");
        }

        return text.Append('\n').Append(TraceText.Of(run.Trace)).ToString();
    }

    /// <summary>Every scenario under its default settings with two seeds, as digest lines and in words.</summary>
    public static string OfAllScenarios()
    {
        var text = new StringBuilder();
        foreach (var scenario in ScenarioCatalog.All)
        {
            var settings = Settings.Read(scenario, string.Empty).Settings;
            for (var seed = 1UL; seed <= 2; seed++)
            {
                var run = scenario.Run(settings, seed);
                text.Append(Line(run)).Append('\n').Append(Words(run)).Append('\n');
            }
        }

        return text.ToString();
    }
}
