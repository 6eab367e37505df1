using Interview.Playback.Drawing;
using Interview.Playback.Steering;
using Interview.Simulation.Clusters.Protocols.Saga;
using static Interview.Playback.Drawing.LanesScene;

namespace Interview.Playback.Narrators.Sagas;

/// <summary>Draws a steered saga as lanes, since its messages can arrive in any order.</summary>
internal static class SteeredSagaScene
{
    public static LanesScene Build(SteeredRun run)
    {
        var lanes = new SteeredLanes(run, [], GetLabel);
        lanes.AddValues("effect", (bar, _) => StyleBooking(bar));
        lanes.AddValues("acted", (bar, _) =>
            bar.Text == "yes" ? bar with { Text = "email sent", Hue = 1, Look = null } : null);
        lanes.AddMarks(
            sent => sent.Data is SagaMessage { Kind: SagaMessageKind.Refused }, "none left", SceneStyle.Faint);
        lanes.AddViolation("the failed trip left a trace");
        return lanes.Picture;
    }

    private static string GetLabel(RunEvent sent) => (sent.Data as SagaMessage?)?.Kind switch
    {
        SagaMessageKind.Do => "book",
        SagaMessageKind.Undo => "cancel",
        SagaMessageKind.Confirm => "confirm",
        _ => "",
    };

    private static Bar StyleBooking(Bar bar) => bar.Text switch
    {
        "done" => bar with { Text = "booked", Look = SceneStyle.Filled },
        "undone" => bar with { Text = "canceled|✕", Look = SceneStyle.Faint },
        _ => bar with { Look = SceneStyle.Believed, Hue = 1 },
    };
}
