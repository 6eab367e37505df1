using Interview.Simulation.Kernel;
using Interview.Simulation.Kernel.Runs;
using Interview.Simulation.Scenarios;
using Interview.Simulation.Scenarios.Drills;

namespace Interview.Questions.Kinds.Drills;

/// <summary>A run as a response: the text of its link.</summary>
internal static class RunResponse
{
    // Verdicts don't depend on the seed, so fix it to give each run one canonical form.
    private const ulong Seed = 1;

    /// <summary>Parses a submitted run, and rejects it with a reason if it doesn't fit the drill.</summary>
    public static ResponseReading Read(BreakDrill drill, string submitted)
    {
        RunId run;
        try
        {
            run = RunLink.Read(submitted.Trim());
        }
        catch (FormatException malformed)
        {
            return new ResponseReading(Response: null, $"This isn't a valid run. {malformed.Message}");
        }

        if (drill.Refuse(run) is { } reason)
        {
            return new ResponseReading(Response: null, reason);
        }

        var settings = Settings.Read(drill.Scenario, run.Parameters).Settings;
        return new ResponseReading(
            RunLink.Write(run with { Parameters = settings.Query, Seed = Seed }), Problem: null);
    }

    /// <summary>Returns the scenario's link with a run's settings, or null if they aren't a drill's answer.</summary>
    public static string? FindChosenScenario(BreakDrill drill, string submitted)
    {
        if (drill is not SettingsDrill || Read(drill, submitted).Response is not { } response)
        {
            return null;
        }

        return $"{drill.Scenario.Id}?{Run(response).Parameters}";
    }

    /// <summary>The run of a canonical response; the rules may have changed since it was given.</summary>
    /// <exception cref="ArgumentException">It is not canonical.</exception>
    public static RunId Run(string response)
    {
        try
        {
            return RunLink.Read(response);
        }
        catch (FormatException malformed)
        {
            throw new ArgumentException(malformed.Message, nameof(response), malformed);
        }
    }
}
