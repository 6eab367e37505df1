using Interview.Playback.Drawing;
using Interview.Playback.Steering;
using static Interview.Playback.Drawing.LanesScene;

namespace Interview.Playback.Narrators.Sagas;

/// <summary>Draws a steered saga as lanes, since its messages can arrive in any order.</summary>
internal static class SteeredSagaScene
{
    private const string OrchestratorId = "O";

    public static LanesScene Build(SteeredRun run)
    {
        var lanes = new SteeredLanes(run, [], GetLabel);
        lanes.AddValues("effect", (bar, _) => StyleBooking(bar));
        lanes.AddValues("acted", (bar, _) =>
            bar.Text == "yes" ? bar with { Text = "email sent", Hue = 1, Look = null } : null);
        lanes.AddMarks("cannot be done to", _ => "none left", SceneStyle.Faint);
        lanes.AddViolation("the failed trip left a trace");
        return lanes.Picture;
    }

    private static string GetLabel(RunEvent sent)
    {
        if (sent.Lane != OrchestratorId)
        {
            return "";
        }

        if (sent.Mentions("compensate"))
        {
            return "cancel";
        }

        return sent.Mentions("final") ? "confirm" : "book";
    }

    private static Bar StyleBooking(Bar bar) => bar.Text switch
    {
        "done" => bar with { Text = "booked", Look = SceneStyle.Filled },
        "undone" => bar with { Text = "canceled|✕", Look = SceneStyle.Faint },
        _ => bar with { Look = SceneStyle.Believed, Hue = 1 },
    };
}
