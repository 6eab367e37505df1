using System.Collections.Immutable;
using System.Globalization;
using Interview.Questions.Stories;
using Interview.Simulation;
using Interview.Simulation.Kernel;
using Interview.Simulation.Scenarios.Drills;

namespace Interview.Questions.Kinds.Drills;

/// <summary>Grades a submitted run and compares it with the shortest one.</summary>
internal static class RunGrader
{
    /// <summary>The number of runs from which a percentage is shown instead of counts.</summary>
    private const int MaxExactCount = 1_000_000;

    /// <summary>Scores 1 if the simulator accepts the run and 0 otherwise, with the reason.</summary>
    public static Grade GradeRun(BreakDrill drill, RunId run, PhraseReplacer phrases)
    {
        if (drill.Refuse(run) is { } reason)
        {
            return Grade.Of(0, reason);
        }

        var judged = drill.Judge(run);
        var explanation = phrases.Reword(judged.Reason);
        if (judged.IsAccepted)
        {
            return Grade.Of(1, explanation, CompareWithMinimum(drill, judged), DescribeShare(drill));
        }

        return Grade.Of(0, explanation, judged.Breaks ? DescribeOverBudget(drill.Limits, judged) : string.Empty);
    }

    /// <summary>Precomputes the data needed for grading.</summary>
    public static void Prepare(BreakDrill drill)
    {
        _ = drill.Search;
        _ = (drill as RunDrill)?.Runs;
    }

    /// <summary>Formats the size of the search, such as "12 states".</summary>
    public static string FormatSearchSize(BreakDrill drill) => drill is RunDrill
        ? RunDescriber.FormatCount(drill.Search.Tried, "state", "states")
        : RunDescriber.FormatCount(drill.Search.Tried, "setting", "settings");

    private static string CompareWithMinimum(BreakDrill drill, BreakJudgement judged) =>
        (drill, drill.Search.Least) switch
        {
            (_, null) => "The minimum is unknown: the search reached its limit.",
            (RunDrill, { } min) when judged.Length > min =>
                $"It takes {RunDescriber.FormatCount(judged.Length, "step", "steps")}; the minimum is {min}.",
            (RunDrill, _) => "No run does it in fewer steps.",
            (_, { } min) when judged.Length > min =>
                $"You changed {RunDescriber.FormatCount(judged.Length, "setting", "settings")}; {min} would do.",
            _ => "It can't be done with fewer changes.",
        };

    private static string DescribeShare(BreakDrill drill)
    {
        if (drill is not RunDrill { Runs: var (total, broken) })
        {
            return string.Empty;
        }

        if (total < MaxExactCount)
        {
            return string.Create(CultureInfo.InvariantCulture, $"Of all {total:N0} runs, {broken:N0} break it.");
        }

        return string.Create(
            CultureInfo.InvariantCulture,
            $"Of all runs, {Fraction.Of(broken, total).ToDouble():0.##%} break it.");
    }

    private static string DescribeOverBudget(DrillLimits limits, BreakJudgement judged)
    {
        var words = ImmutableArray.CreateBuilder<string>();
        if (!judged.Faults.IsWithin(limits.Faults))
        {
            words.Add(
                $"It uses {FaultCount.InWords(judged.Faults)}; the limit is {FaultCount.InWords(limits.Faults)}.");
        }

        if (judged.Length > limits.Steps)
        {
            words.Add($"It takes {judged.Length} steps; the limit is {limits.Steps}.");
        }

        return string.Join(' ', words);
    }
}
