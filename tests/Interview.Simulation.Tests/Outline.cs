using System.Collections.Immutable;
using System.Text.RegularExpressions;
using Interview.Simulation.Kernel;
using Interview.Simulation.Scenarios;
using Interview.Simulation.Traces;

namespace Interview.Simulation.Tests;

/// <summary>Summarizes a run without its wording, so that rewording doesn't break tests.</summary>
/// <remarks>
/// Only a sentence's facts are kept: numbers, names such as S2 or X, quotations, and references to values.
/// </remarks>
internal static partial class Outline
{
    /// <summary>A line for each event, such as <c>S2 receive from S1: 2 {term = 2}</c>.</summary>
    public static ImmutableArray<string> Lines(this Trace trace) => [.. trace.Events.Select(trace.Line)];

    /// <inheritdoc cref="Lines(Trace)"/>
    public static ImmutableArray<string> Lines(this ScenarioRun run) => run.Trace.Lines();

    /// <summary>Formats an event's actor, kind, facts, and state changes.</summary>
    public static string Line(this Trace trace, TraceEvent happened)
    {
        var lane = trace.Lanes[happened.Lane].Id;
        var sender = happened.Cause is { } cause ? trace.Lanes[trace.Events[cause].Lane].Id : null;
        var stated = Stated(happened.Text).Where(value => value != lane && value != sender).ToArray();
        var changes = string.Join(", ", happened.Changes.Select(change => $"{change.Variable} = {change.Value}"));
        return $"{lane} {happened.Kind.ToString().ToLowerInvariant()}"
            + (sender is null ? "" : $" from {sender}")
            + (stated.Length == 0 ? "" : $": {string.Join(' ', stated)}")
            + (changes.Length == 0 ? "" : $" {{{changes}}}");
    }

    /// <summary>Extracts a sentence's facts, in order.</summary>
    public static IEnumerable<string> Stated(string sentence) =>
        Statement().Matches(sentence).Select(match => match.Value);

    /// <summary>A digest of the lanes, events, facts, and verdicts.</summary>
    public static ulong Digest(ScenarioRun run)
    {
        var digest = new Fingerprint().Add(string.Join(' ', run.Trace.Lanes.Select(lane => lane.Id)));
        foreach (var happened in run.Trace.Events)
        {
            digest.Add(run.Trace.Line(happened)).Add(happened.Cause ?? -1).Add(happened.AtMicroseconds ?? -1);
            digest.Add(string.Join(' ', happened.Stamp));
        }

        foreach (var fact in run.Facts)
        {
            digest.Add(fact.Definition.Name).Add(fact.Value.Text);
            digest.Add(fact.Sampled?.Hits ?? -1).Add(fact.Sampled?.Trials ?? -1);
        }

        foreach (var verdict in run.Verdicts)
        {
            digest.Add(verdict.Invariant.Name).Add(verdict.Holds ? 1 : 0).Add(string.Join(' ', Stated(verdict.Reason)));
        }

        return digest.Value;
    }

    [GeneratedRegex(
        """
        "[^"]*"|[\w#-]*\d(?:[\w#-]|[.,:]\d)*%?|\b[B-Z]\b|\b(?:old|new)(?= value)
        """,
        RegexOptions.None,
        Timeout.Infinite)]
    private static partial Regex Statement();
}
