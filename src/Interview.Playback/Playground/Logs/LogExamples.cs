using System.Collections.Immutable;
using Interview.Simulation.Scenarios;
using Interview.Simulation.Traces;

namespace Interview.Playback.Playground.Logs;

/// <summary>Sample logs for the playground.</summary>
public static class LogExamples
{
    public static readonly ImmutableArray<TryExample> All =
    [
        new("question", "a request and its response", """
            client {"client": 1}
            The client asks for x.
            server {"server": 1, "client": 1}
            The server gets the question.
            server {"server": 2, "client": 1}
            The server answers 5.
            client {"client": 2, "server": 2}
            The client reads 5.
            """),
        new("one-line", "inline clocks", """
            09:30:00.101 INFO [web] {"web": 1} Checkout started
            09:30:00.104 INFO [web] {"web": 2} Charge $20
            09:30:00.131 INFO [payments] {"web": 2, "payments": 1} Charged $20
            09:30:02.104 WARN [web] {"web": 3} Timed out, retrying
            09:30:02.122 INFO [payments] {"web": 3, "payments": 2} Charged $20
            09:30:02.140 INFO [web] {"web": 4, "payments": 2} Order confirmed
            """),
        new("expression", "two runs, with an expression", """
            (?<host>\w+)\|(?<event>[^|]*)\|(?<clock>{.*})
            ^-- (?<trace>.*) --$
            -- The replica is in time --
            primary|Stores x = 1|{"primary": 1}
            replica|Applies x = 1|{"primary": 1, "replica": 1}
            client|Reads x = 1|{"primary": 1, "replica": 1, "client": 1}
            -- The replica lags --
            primary|Stores x = 1|{"primary": 1}
            replica|Answers x = 0|{"replica": 1}
            client|Reads x = 0|{"replica": 1, "client": 1}
            replica|Applies x = 1|{"primary": 1, "replica": 2}
            """),
        new("commit", "two-phase commit", ExportLog("two-phase-commit")),
        new("wrong-clock", "a clock that skips an event", """
            client {"client": 1}
            The client asks for x.
            server {"server": 2, "client": 1}
            The server gets the question.
            """),
    ];

    private static string ExportLog(string scenarioId)
    {
        var scenario = ScenarioCatalog.Find(scenarioId);
        if (scenario is null)
        {
            return "";
        }

        var defaults = Settings.Read(scenario, "").Settings;
        return ShiVizText.Of(scenario.Run(defaults, seed: 1).Trace);
    }
}
