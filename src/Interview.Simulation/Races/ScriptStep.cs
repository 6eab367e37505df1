using Interview.Simulation.Programs;

namespace Interview.Simulation.Races;

/// <summary>Something to paste into one client's terminal, or a late reply that appears there.</summary>
/// <param name="Thread">The client.</param>
/// <param name="Terminal">The program that the terminal runs.</param>
/// <param name="Command">The exact text, with one statement per line. Empty for a late reply.</param>
/// <param name="Output">What to expect, with commas between rows. Empty if it doesn't matter.</param>
public sealed record ScriptStep(int Thread, string Terminal, string Command, string Output = "")
{
    internal const string Psql = "psql";
    internal const string MySql = "mysql";
    internal const string RedisCli = "redis-cli";

    public bool IsSetup { get; init; }

    /// <summary>The program's statement, or null if the script added this step.</summary>
    public ExecutedStatement? Source { get; init; }
}
