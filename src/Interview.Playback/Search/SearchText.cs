using System.Globalization;
using System.Numerics;
using Interview.Simulation;
using Interview.Simulation.Formulas;
using Interview.Simulation.Kernel;
using Interview.Simulation.Kernel.Runs;
using Interview.Simulation.Kernel.Search;
using Interview.Simulation.Scenarios;

namespace Interview.Playback.Search;

/// <summary>Describes search results. An incomplete search never claims that an invariant holds.</summary>
public static class SearchText
{
    /// <summary>A property's display text: the scenario's own sentence, if it has one.</summary>
    public static string GetTitle(IScenario scenario, ModelProperty property)
    {
        var text = scenario.Invariants.FirstOrDefault(invariant => invariant.Name == property.Name)?.Text
            ?? $"{char.ToUpperInvariant(property.Name[0])}{property.Name[1..]}.";
        return property.Kind == PropertyKind.Reachable ? $"Can this happen? {text}" : text;
    }

    /// <summary>The result of a search for a property.</summary>
    /// <param name="kind">The kind of property.</param>
    /// <param name="found">What was found.</param>
    /// <param name="from">The step from which it was searched; 0 for the start.</param>
    /// <param name="bounds">The search's limits.</param>
    /// <param name="assumptions">The sentence that qualifies a proof.</param>
    internal static SearchAnswer BuildAnswer(
        PropertyKind kind, Finding found, int from, SearchBounds bounds, string? assumptions = null)
    {
        var caveat = assumptions is null ? "" : $" {assumptions}";
        var states = $"{FormatStates(found.States)} searched.";
        var isFoundAtStart = found.Choices?.Length == from;
        var (following, fewest) = (from, isFoundAtStart) switch
        {
            (0, _) => ("", ", the fewest possible"),
            (_, true) => ("", ""),
            _ => ($" that can follow step {from}", ", the fewest from there"),
        };
        var answer = (found.Outcome, kind) switch
        {
            (Outcome.Violated, PropertyKind.Reachable) =>
                new SearchAnswer(
                    "remark", "Impossible",
                    $"No state{following} shows it: proved for these settings; all {states}{caveat}"),
            (Outcome.Violated, PropertyKind.Eventually) =>
                new("wrong", "Broken", $"{DescribeEnding(found, from)} {states}"),
            (Outcome.Violated, _) => new("wrong", "Broken", $"{DescribeSteps(found, from)}{fewest}; {states}"),
            (Outcome.Witness, _) => new("remark", "Possible", $"{DescribeSteps(found, from)}{fewest}; {states}"),
            (Outcome.Holds, PropertyKind.Eventually) => new(
                "right", "Holds",
                $"It happens in every run{following}: proved for these settings; {FormatStates(found.States)} "
                + $"before it.{caveat}"),
            (Outcome.Holds, _) => new(
                "right", "Holds",
                $"In all {FormatStates(found.States)}{following}: proved for these settings.{caveat} "
                    + $"{DescribeCollisionOdds(found.Extent)}"),
            _ => new("warning", "Unknown", DescribeUnknown(kind, found.Extent, from, bounds)),
        };
        return answer with { Choices = found.Choices };
    }

    /// <summary>The result of counting runs.</summary>
    internal static SearchAnswer BuildAnswer(RunCount count) => count.End switch
    {
        CountEnd.Complete => new("remark", "All runs counted", $"{FormatStates(count.States)} visited.")
        {
            Totals = count.Totals,
        },
        CountEnd.Endless => new(
            "warning", "No count",
            $"A run returns to an earlier state and can loop forever; {FormatStates(count.States)} visited."),
        CountEnd.Budget => new("warning", "Unknown", $"The search reached its limit of {FormatStates(count.States)}."),
        _ => new("warning", "Unknown", $"{TimeoutMessage} after {FormatStates(count.States)}."),
    };

    /// <summary>Formats a percentage, never rounding to 0 or 100.</summary>
    public static string FormatPercent(BigInteger part, BigInteger whole)
    {
        // The rounded share is in units of 0.0001%.
        const int HundredPercent = 1_000_000;
        var rounded = (long)Fraction.Of(part * 100, whole).Rounded(4);
        var isNoneOrAll = part.IsZero || part == whole;
        return rounded switch
        {
            0 when !isNoneOrAll => "under 0.0001%",
            HundredPercent when !isNoneOrAll => "over 99.9999%",
            _ => string.Create(CultureInfo.InvariantCulture, $"{rounded / 10_000m:0.####}%"),
        };
    }

    public static string FormatNumber(BigInteger number) => number.ToString("N0", CultureInfo.InvariantCulture);

    public static string FormatStates(long states) => ProseNumber.Count(states, "state");

    private static string DescribeSteps(Finding found, int from)
    {
        var steps = found.Choices!.Value.Length - from;
        return from > 0 && steps == 0 ? $"Already at step {from}" : $"In {DescribeSteps(steps, from)}";
    }

    private static string DescribeSteps(int steps, int from)
    {
        var noun = steps == 1 ? "step" : "steps";
        return from == 0 ? $"{steps} {noun}" : $"{steps} more {noun} from step {from}";
    }

    private static string DescribeEnding(Finding found, int from) => found.LoopStart is { } start
        ? $"After {start} steps, a run can loop forever without it;"
        : $"{DescribeSteps(found, from)} a run ends without it, and no shorter run does;";

    private static string DescribeUnknown(PropertyKind kind, SearchExtent extent, int from, SearchBounds bounds)
    {
        var states = FormatStates(extent.Distinct);
        var nothing = kind == PropertyKind.Reachable ? "nothing shows it" : "nothing breaks it";
        return extent.End switch
        {
            SearchEnd.DepthBound when kind != PropertyKind.Eventually =>
                $"Up to {DescribeSteps(bounds.Steps!.Value, from)} {nothing}; {states} searched. "
                    + "Longer runs were not tried.",
            SearchEnd.DepthBound =>
                $"Runs of more than {DescribeSteps(bounds.Steps!.Value, from)} were not tried; {states} searched.",
            SearchEnd.Budget => $"The search reached its limit of {states}, and among them {nothing}.",
            _ => $"{TimeoutMessage} after {states}; among them {nothing}.",
        };
    }

    private static string TimeoutMessage => string.Create(
        CultureInfo.InvariantCulture, $"Stopped at the {SearchBounds.Timeout.TotalSeconds}-second limit,");

    /// <summary>States are identified by hash, so a proof holds only if no two hashes collide.</summary>
    private static string DescribeCollisionOdds(SearchExtent extent)
    {
        var power = (int)Math.Floor(-Math.Log10(extent.CollisionOdds));
        var superscript = power.ToString(CultureInfo.InvariantCulture).Select(digit => "⁰¹²³⁴⁵⁶⁷⁸⁹"[digit - '0']);
        return "States are told apart by 64-bit fingerprints; the chance that two had the same one is at most 1 in "
            + $"10{string.Concat(superscript)}.";
    }
}
