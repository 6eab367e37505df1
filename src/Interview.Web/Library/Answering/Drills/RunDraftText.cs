using Interview.Simulation.Clusters;
using Interview.Simulation.Scenarios.Drills;

namespace Interview.Web.Library.Answering.Drills;

/// <summary>Status text for a run that a learner is building.</summary>
internal static class RunDraftText
{
    /// <summary>Gets the screen reader announcement after each step.</summary>
    public static string DescribeStatus(RunDraft draft) => (draft.IsBuilding, draft.Playback) switch
    {
        (false, _) => "",
        (_, null) => draft.IsSet ? "Your settings are ready to check." : "Change a setting to answer.",
        (_, { Length: 0 }) => "Nothing has happened yet.",
        (_, { } run) => $"Step {run.Step}: {draft.Steps[^1].TrimEnd(';')}. {DescribeOutcome(draft)}",
    };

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

        return $"Injected so far: {FaultCount.InWords(FaultCount.Of(run.Trace))}. Limit: "
            + $"{FaultCount.InWords(limits.Faults)}. {steps}".TrimEnd();
    }

    private static string DescribeOutcome(RunDraft draft) => (draft.IsDone, draft.Playback) switch
    {
        (true, _) => "The invariant is broken.",
        (_, { Options.IsEmpty: true }) => "The run is over, and the invariant holds.",
        _ => "Not yet.",
    };
}
