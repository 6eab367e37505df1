namespace Interview.Playback.Drawing;

/// <summary>Data that moves down one level per unit of time, and the resulting disk cost.</summary>
/// <param name="Levels">The levels, from the top.</param>
/// <param name="Disk">The disk's write throughput, in MB per second.</param>
/// <param name="Files">How many files a level has side by side.</param>
/// <param name="Result">The result text shown at the end.</param>
internal sealed record LevelsScene(IReadOnlyList<LevelsScene.Level> Levels, double Disk, int Files, string Result)
    : StageScene
{
    public override string Kind => "levels";

    /// <summary>A level, and the MB that are written to it in a second.</summary>
    internal sealed record Level(string Name, double Written);
}
