using System.Diagnostics;
using Interview.Questions.Kinds.Claim;
using Interview.Questions.Kinds.Drills;
using Interview.Questions.Kinds.Fix;
using Interview.Questions.Kinds.History;
using Interview.Questions.Kinds.Predict;
using Interview.Questions.Kinds.Schedule;
using Interview.Simulation.Scenarios.Drills;

namespace Interview.Web.Library.Answering.Drills;

/// <summary>One-line instructions for a drill. People know multiple-choice questions, but few know drills.</summary>
internal static class DrillInstructions
{
    public static string Get(DrillQuestion drill) => drill switch
    {
        ClaimQuestion => "Does the claim hold? If it doesn't, show a run that breaks it.",
        FixQuestion => "Pick the changes that fix the system. A simulation checks every outcome.",
        HistoryQuestion => "Look at who read and wrote what, and classify the history.",
        PredictQuestion => "Predict the outcome. A simulation runs it and checks your answer.",
        ScheduleQuestion { Drill: SettingsDrill } => "Find settings with which the system breaks the invariant.",
        ScheduleQuestion => "You're in control of this system. Make it break the invariant.",
        _ => throw new UnreachableException($"The kind \"{drill.Kind}\" has no instructions."),
    };
}
