using System.Text.RegularExpressions;
using Interview.Simulation.Scenarios;

namespace Interview.Simulation.Tests.Scenarios;

/// <summary>
/// Finds badly formatted numbers in a run's text, such as <c>up to 1 steps</c> or <c>after 2000 ms</c>.
/// </summary>
/// <remarks>
/// A number is treated as an ID if it follows a label (<c>step 1 is done</c>, <c>write 2000</c>) or touches a letter or
/// hyphen (<c>key-1234</c>, <c>1999-1-4</c>). Formulas aren't checked.
/// </remarks>
internal static partial class SaidNumbers
{
    private const string Numbered =
        @"\b(?:client|reader|proposer|request|server|region|pod|shard|event|read|write|step|round|term|entry|index"
        + @"|position|second|version|error) ";

    /// <summary>Words that end in "s" but aren't plurals, and so may follow a 1.</summary>
    private const string Singular = "(?:ms|is|was|has|misses|reads|ends|keeps)";

    public static IEnumerable<string> Faults(ScenarioRun run) =>
        Sentences(run).Where(text => OneOfSeveral().IsMatch(text) || Ungrouped().IsMatch(text));

    private static string[] Sentences(ScenarioRun run) =>
    [
        .. run.Verdicts.Select(verdict => verdict.Reason),
        .. run.Facts.SelectMany(fact => fact.Steps).Select(step => step.Text),
        .. run.Trace.Events.Select(happened => happened.Text),
        .. run.Trace.Events.SelectMany(happened => happened.Changes).Select(change =>
            $"{change.Variable} {change.Value}"),
    ];

    [GeneratedRegex(
        @"(?<![\w.]|[-+] |" + Numbered + ")1 (?!" + Singular + @"\b)[a-z-]+s\b",
        RegexOptions.IgnoreCase,
        Timeout.Infinite)]
    private static partial Regex OneOfSeveral();

    [GeneratedRegex(@"(?<![\w.,]|\w-|" + Numbered + @")[0-9]{4,}(?![\w-])", RegexOptions.IgnoreCase, Timeout.Infinite)]
    private static partial Regex Ungrouped();
}
