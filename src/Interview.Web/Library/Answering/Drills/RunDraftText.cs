using Interview.Simulation.Clusters;
using Interview.Simulation.Scenarios.Drills;

namespace Interview.Web.Library.Answering.Drills;

/// <summary>Status text for a run that a learner is building.</summary>
internal static class RunDraftText
{
    /// <summary>Gets the screen reader announcement after each step.</summary>
    public static string DescribeStatus(RunDraft draft)
    {
        if (!draft.IsBuilding)
        {
            return "";
        }

        if (draft.Playback is not { } run)
        {
            return draft.IsSet ? "Your settings are ready to check." : "Change a setting to answer.";
        }

        if (run.Length == 0)
        {
            return "Nothing has happened yet.";
        }

        return $"Step {run.Step}: {draft.Steps[^1].TrimEnd(';')}. {DescribeOutcome(draft)}";
    }

    /// <summary>Describes the limits and their usage so far, or returns null if there are none.</summary>
    public static string? DescribeLimits(RunDraft draft)
    {
        var limits = draft.Drill.Limits;
        if (draft.Playback is not { } run || limits == DrillLimits.None)
        {
            return null;
        }

        var steps = limits.Steps is { } max ? $"Steps: {run.Step} of at most {max}." : "";
        if (limits.Faults == FaultBudget.Any)
        {
            return steps;
        }

        var injected = FaultCount.InWords(FaultCount.Of(run.Trace));
        return $"Injected so far: {injected}. Limit: {FaultCount.InWords(limits.Faults)}. {steps}".TrimEnd();
    }

    private static string DescribeOutcome(RunDraft draft) => draft switch
    {
        { IsDone: true } => "The invariant is broken.",
        { Playback.Options.IsEmpty: true } => "The run is over, and the invariant holds.",
        _ => "Not yet.",
    };
}
