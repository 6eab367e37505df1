using System.Globalization;
using System.Numerics;
using Interview.Simulation;
using Interview.Simulation.Kernel;
using Interview.Simulation.Kernel.Runs;
using Interview.Simulation.Kernel.Search;
using Interview.Simulation.Scenarios;

namespace Interview.Web.Features.Scenarios.Search;

/// <summary>Says what a search found; one that did not see everything never says that a promise holds.</summary>
internal static class SearchText
{
    /// <summary>A property as a learner reads it: the scenario's own sentence where it has one.</summary>
    public static string TitleOf(IScenario scenario, ModelProperty property)
    {
        var text = scenario.Invariants.FirstOrDefault(invariant => invariant.Name == property.Name)?.Text
            ?? $"{char.ToUpperInvariant(property.Name[0])}{property.Name[1..]}.";
        return property.Kind == PropertyKind.Reachable ? $"Can this happen? {text}" : text;
    }

    /// <summary>What a search found out about a property.</summary>
    /// <param name="kind">How the property is meant.</param>
    /// <param name="found">What was found.</param>
    /// <param name="from">The step from which it was searched; 0 for the start.</param>
    /// <param name="bounds">How far it was to go.</param>
    public static SearchAnswer AnswerOf(PropertyKind kind, Finding found, int from, SearchBounds bounds)
    {
        var states = $"{Count(found.States)} searched.";
        var (following, fewest) = (from, found.Choices?.Length == from) switch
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
                    $"No state{following} shows it: proved for these settings; all {states}"),
            (Outcome.Violated, PropertyKind.Eventually) =>
                new("wrong", "Broken", $"{EndOf(found, from)} {states}"),
            (Outcome.Violated, _) => new("wrong", "Broken", $"{Steps(found, from)}{fewest}; {states}"),
            (Outcome.Witness, _) => new("remark", "Possible", $"{Steps(found, from)}{fewest}; {states}"),
            (Outcome.Holds, PropertyKind.Eventually) => new(
                "right", "Holds",
                $"In every run{following} it happens: proved for these settings; {Count(found.States)} before it."),
            (Outcome.Holds, _) => new(
                "right", "Holds",
                $"In all {Count(found.States)}{following}: proved for these settings. {Odds(found.Extent)}"),
            _ => new("warning", "Unknown", Unknown(kind, found.Extent, from, bounds)),
        };
        return answer with { Choices = found.Choices };
    }

    /// <summary>What a count of runs gave.</summary>
    public static SearchAnswer AnswerOf(RunCount count) => count.End switch
    {
        CountEnd.Complete => new("remark", "All runs counted", $"{Count(count.States)} visited.")
        {
            Totals = count.Totals,
        },
        CountEnd.Endless => new(
            "warning", "No number",
            $"A run returns to an earlier state and can loop forever; {Count(count.States)} visited."),
        CountEnd.Budget => new("warning", "Unknown", $"The bound of {Count(count.States)} is reached."),
        _ => new("warning", "Unknown", $"{Stopped} after {Count(count.States)}."),
    };

    /// <summary>A share in percent; only none is 0 and only all is 100.</summary>
    public static string Percent(BigInteger part, BigInteger whole)
    {
        // In parts of 0.0001 %.
        var (rounded, all) = ((long)Fraction.Of(part * 100, whole).Rounded(4), 1_000_000);
        return (rounded, part.IsZero || part == whole) switch
        {
            (0, false) => "under 0.0001%",
            (var near, false) when near == all => "over 99.9999%",
            _ => string.Create(CultureInfo.InvariantCulture, $"{rounded / 10_000m:0.####}%"),
        };
    }

    public static string Number(BigInteger number) => number.ToString("N0", CultureInfo.InvariantCulture);

    public static string Count(long states) =>
        string.Create(CultureInfo.InvariantCulture, $"{states:N0} {(states == 1 ? "state" : "states")}");

    private static string Steps(Finding found, int from)
    {
        var steps = found.Choices!.Value.Length - from;
        return from > 0 && steps == 0 ? $"At step {from} already" : $"In {Steps(steps, from)}";
    }

    private static string Steps(int steps, int from) =>
        $"{steps} {(from == 0 ? "" : "more ")}{(steps == 1 ? "step" : "steps")}"
        + (from == 0 ? "" : $" from step {from}");

    private static string EndOf(Finding found, int from) => found.LoopStart is { } start
        ? $"After {start} steps a run can loop forever without it;"
        : $"{Steps(found, from)} a run ends without it, and in no fewer;";

    private static string Unknown(PropertyKind kind, SearchExtent extent, int from, SearchBounds bounds)
    {
        var states = Count(extent.Distinct);
        var nothing = kind == PropertyKind.Reachable ? "nothing shows it" : "nothing breaks it";
        return extent.End switch
        {
            SearchEnd.DepthBound when kind != PropertyKind.Eventually =>
                $"Up to {Steps(bounds.Steps!.Value, from)} {nothing}; {states} searched. Longer runs were not tried.",
            SearchEnd.DepthBound =>
                $"Runs of more than {Steps(bounds.Steps!.Value, from)} were not tried; {states} searched.",
            SearchEnd.Budget => $"The bound of {states} is reached, and among them {nothing}.",
            _ => $"{Stopped} after {states}; among them {nothing}.",
        };
    }

    private static string Stopped => string.Create(
        CultureInfo.InvariantCulture, $"Stopped at the {SearchBounds.Time.TotalSeconds}-second limit,");

    /// <summary>States are told apart by a digest, so a proof is as sure as no two of them have the same one.</summary>
    private static string Odds(SearchExtent extent)
    {
        var power = (int)Math.Floor(-Math.Log10(extent.CollisionOdds));
        var raised = power.ToString(CultureInfo.InvariantCulture).Select(digit => "⁰¹²³⁴⁵⁶⁷⁸⁹"[digit - '0']);
        return "States are told apart by 64-bit fingerprints; the chance that two had the same one is at most 1 in "
            + $"10{string.Concat(raised)}.";
    }
}
