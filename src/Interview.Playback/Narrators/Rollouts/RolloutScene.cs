using Interview.Playback.Drawing;

namespace Interview.Playback.Narrators.Rollouts;

/// <summary>Pods above the table that they share. At time k, it shows step k of the plan.</summary>
/// <param name="Frames">The state before the plan, and then each of its steps.</param>
internal sealed record RolloutScene(IReadOnlyList<RolloutScene.Frame> Frames) : StageScene
{
    public override string Kind => "rollout";

    public IReadOnlyList<string> Columns { get; } = ["phone", "mobile"];

    internal sealed record Frame(string Title, IReadOnlyList<PodGroup> Pods, IReadOnlyList<Row> Rows);

    /// <summary>The pods that run one version.</summary>
    /// <param name="Writes">For each column, whether they write it.</param>
    internal sealed record PodGroup(string Name, int Count, string Text, IReadOnlyList<bool> Writes);

    /// <summary>A customer's row.</summary>
    /// <param name="Name">The customer, or empty if there's no such row yet.</param>
    /// <param name="Cells">One for each column, or null where the table has no such column.</param>
    /// <param name="Note">What has happened to the customer.</param>
    internal sealed record Row(string Name, IReadOnlyList<Cell?> Cells, string Note, bool HasProblem);

    internal sealed record Cell(string Text, SceneStyle? Look = null);
}
