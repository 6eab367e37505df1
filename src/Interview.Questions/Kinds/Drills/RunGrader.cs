using System.Collections.Immutable;
using System.Globalization;
using Interview.Questions.Stories;
using Interview.Simulation;
using Interview.Simulation.Formulas;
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

        var judgment = drill.Judge(run);
        var explanation = phrases.Reword(judgment.Reason);
        if (judgment.IsAccepted)
        {
            return Grade.Of(1, explanation, CompareWithMinimum(drill, judgment), DescribeShare(drill));
        }

        if (judgment.Breaks)
        {
            return Grade.Of(0, explanation, DescribeOverBudget(drill.Limits, judgment));
        }

        return Grade.Of(0, explanation);
    }

    /// <summary>Precomputes the data needed for grading.</summary>
    public static void Prepare(BreakDrill drill)
    {
        _ = drill.Search;
        if (drill is RunDrill runDrill)
        {
            _ = runDrill.Runs;
        }
    }

    /// <summary>Formats the size of the search, such as "12 states".</summary>
    public static string FormatSearchSize(BreakDrill drill) => drill is RunDrill
        ? ProseNumber.Count(drill.Search.Tried, "state")
        : ProseNumber.Count(drill.Search.Tried, "setting");

    private static string CompareWithMinimum(BreakDrill drill, BreakJudgement judgment)
    {
        var min = drill.Search.Least;
        if (min is null)
        {
            return "The minimum is unknown: the search reached its limit.";
        }

        if (judgment.Length <= min)
        {
            return drill is RunDrill ? "No run does it in fewer steps." : "It can't be done with fewer changes.";
        }

        if (drill is RunDrill)
        {
            return $"It takes {ProseNumber.Count(judgment.Length, "step")}; the minimum is {min}.";
        }

        return $"You changed {ProseNumber.Count(judgment.Length, "setting")}; {min} would do.";
    }

    private static string DescribeShare(BreakDrill drill)
    {
        if (drill is not RunDrill { Runs: { } runs })
        {
            return string.Empty;
        }

        var (total, broken) = runs;
        if (total < MaxExactCount)
        {
            return string.Create(CultureInfo.InvariantCulture, $"Of all {total:N0} runs, {broken:N0} break it.");
        }

        return string.Create(
            CultureInfo.InvariantCulture,
            $"Of all runs, {Fraction.Of(broken, total).ToDouble():0.##%} break it.");
    }

    private static string DescribeOverBudget(DrillLimits limits, BreakJudgement judgment)
    {
        var sentences = ImmutableArray.CreateBuilder<string>();
        if (!judgment.Faults.IsWithin(limits.Faults))
        {
            sentences.Add(
                $"It uses {FaultCount.InWords(judgment.Faults)}; the limit is {FaultCount.InWords(limits.Faults)}.");
        }

        if (judgment.Length > limits.Steps)
        {
            sentences.Add($"It takes {judgment.Length} steps; the limit is {limits.Steps}.");
        }

        return string.Join(' ', sentences);
    }
}
