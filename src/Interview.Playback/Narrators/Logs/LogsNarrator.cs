using System.Globalization;
using Interview.Playback.Drawing;
using Interview.Playback.Steering;
using Interview.Questions.Stories;

namespace Interview.Playback.Narrators.Logs;

/// <summary>A narrator that draws a row of cells for each node.</summary>
internal abstract class LogsNarrator : StepNarrator
{
    public override StageScene DrawSteered(SteeredRun run, Situation steps) => new LogsScene(steps) { Hues = Hues };

    protected override StepScene DrawSteps(Situation situation) => new LogsScene(situation) { Hues = Hues };

    protected static int ParseCount(string value) => int.Parse(value, CultureInfo.InvariantCulture);

    /// <summary>The action that sets a node's cells and the note next to them.</summary>
    protected static string FormatCells(string node, IEnumerable<string> cells, string note = "") =>
        $"{node}: [{JoinNames(cells)}] {note}";
}
