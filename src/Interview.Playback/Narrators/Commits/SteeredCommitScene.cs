using Interview.Playback.Drawing;
using Interview.Playback.Steering;
using static Interview.Playback.Drawing.LanesScene;

namespace Interview.Playback.Narrators.Commits;

/// <summary>Draws a steered two-phase commit as lanes, since its messages can arrive in any order.</summary>
internal static class SteeredCommitScene
{
    private static readonly (string Words, string Label)[] MessageLabels =
    [
        ("for its vote", "prepare?"), (" yes", "yes"), (" no.", "no"), (" asks ", "decided?"),
        (": committed", "commit"), (": aborted", "abort"),
    ];

    /// <summary>The model has one lane for the coordinator, even if it's replicated.</summary>
    public static LanesScene Build(SteeredRun run)
    {
        var lanes = new SteeredLanes(run, [], GetLabel);
        lanes.AddValues("state", (bar, _) => StylePhase(bar));
        lanes.AddMarks("logs it", _ => "logged");
        lanes.AddViolation("the crash blocks the transaction");
        return lanes.Picture;
    }

    private static string GetLabel(RunEvent sent) =>
        Array.Find(MessageLabels, message => sent.Mentions(message.Words)).Label ?? "";

    private static Bar? StylePhase(Bar bar) => bar.Text switch
    {
        "in doubt" => bar with { Text = "in doubt, rows locked|locked", Hue = 5, Look = null },
        "committed" => bar with { Text = "committed|✓", Look = SceneStyle.Filled },
        "aborted" => bar with { Text = "aborted|✕", Look = SceneStyle.Faint },
        _ => null,
    };
}
