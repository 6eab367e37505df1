using Interview.Playback.Drawing;
using Interview.Playback.Steering;
using Interview.Simulation.Clusters.Protocols.TwoPhaseCommit;
using static Interview.Playback.Drawing.LanesScene;

namespace Interview.Playback.Narrators.Commits;

/// <summary>Draws a steered two-phase commit as lanes, since its messages can arrive in any order.</summary>
internal static class SteeredCommitScene
{
    /// <summary>The model has one lane for the coordinator, even if it's replicated.</summary>
    public static LanesScene Build(SteeredRun run)
    {
        var lanes = new SteeredLanes(run, [], GetLabel);
        lanes.AddValues("state", (bar, _) => StylePhase(bar));
        lanes.AddMarks(runEvent => runEvent.Data is CommitDecision, "logged");
        lanes.AddViolation("the crash blocks or splits the transaction");
        return lanes.Picture;
    }

    private static string GetLabel(RunEvent sent) => sent.Data switch
    {
        CommitMessage { Kind: CommitMessageKind.Prepare } => "prepare?",
        CommitMessage { Kind: CommitMessageKind.Yes } => "yes",
        CommitMessage { Kind: CommitMessageKind.No } => "no",
        CommitMessage { Kind: CommitMessageKind.Ask } => "decided?",
        CommitMessage { Decision: CommitDecision.Commit } => "commit",
        CommitMessage { Decision: CommitDecision.Abort } => "abort",
        _ => "",
    };

    private static Bar? StylePhase(Bar bar) => bar.Text switch
    {
        "in doubt" => bar with { Text = "in doubt, rows locked|locked", Hue = 5, Look = null },
        "committed" => bar with { Text = "committed|✓", Look = SceneStyle.Filled },
        "aborted" => bar with { Text = "aborted|✕", Look = SceneStyle.Faint },
        _ => null,
    };
}
