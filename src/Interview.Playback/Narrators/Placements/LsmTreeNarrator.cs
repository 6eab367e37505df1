using Interview.Playback.Drawing;
using Interview.Questions.Stories;

namespace Interview.Playback.Narrators.Placements;

/// <summary>Narrates an LSM tree. A write reaches memory at time 1, and one more level per time unit.</summary>
internal sealed class LsmTreeNarrator : Narrator
{
    private RunEvent[] Merges => [.. Events.Where(runEvent => runEvent["written"] is not null)];

    private double End => Merges.Length + 2;

    private string Result => InvariantHolds
        ? $"Each byte is written {Prose.FormatNumber(GetFact("write-amplification"))} times."
        : $"Writes are throttled after {Prose.FormatTime(GetFact("stall"))}.";

    public override double GetTime(int number) => 1 + Merges.Count(runEvent => runEvent.Number <= number);

    public override StageScene Draw(Situation situation) => new LevelsScene(
        [
            new("Memory", 0),
            .. Merges.Select(
                runEvent => new LevelsScene.Level(Prose.Capitalize(runEvent.Lane), runEvent.GetNumber("written"))),
        ],
        GetInt("disk"),
        HasSetting("compaction", "tiered") ? GetInt("ratio") : 1,
        Result)
    {
        End = End,
    };

    public override ScenarioResult Summarize() => new(
        GetOutcome(),
        InvariantHolds
            ? "The disk keeps up with compaction, so writes run at full speed."
            : $"Compaction falls behind, and writes are throttled after {Prose.FormatTime(GetFact("stall"))}.",
        $"{Settings.Highlight("rate", " MB/s")} × {Prose.FormatNumber(GetFact("write-amplification"))} writes per byte "
            + $"{Equation.FormatComparison(GetFact("needed"), GetInt("disk"))} {Settings.Highlight("disk", " MB/s")}",
        new("Write amplification", $"{Prose.FormatNumber(GetFact("write-amplification"))}×"),
        CreateFigure("Sustainable writes", "sustained"),
        CreateFigure("Sorted runs to read", "runs"));

    protected override IEnumerable<Moment> BuildMoments()
    {
        var levels = Prose.FormatCount(GetInt("levels"), "level");
        yield return NarrateAt(
            1,
            $"Your service writes {Prose.FormatNumber(GetInt("rate"))} MB a second, "
            + $"and the disk can handle {Prose.FormatNumber(GetInt("disk"))}.",
            GetInt("levels") == 1
                ? $"The data fills {levels}."
                : $"The data fills {levels}, with a growth factor of {GetInt("ratio")} per level.");
        yield return NarrateAt(
            2,
            "Whenever memory fills up, it's flushed to a new file.",
            HasSetting("compaction", "tiered")
                ? $"{GetInt("ratio")} files of the same size are merged into one on the next level."
                : "A merge into the next level also rewrites what's already there.");
        var verdict = InvariantHolds ? "keeps up" : "can't keep up";
        yield return NarrateAt(
            End,
            $"The disk has to write {Prose.FormatNumber(GetFact("needed"))} MB a second, and {verdict}.",
            InvariantHolds ? Result : ExplainStall());
    }

    private string ExplainStall() =>
        $"Each byte is written {Prose.FormatNumber(GetFact("write-amplification"))} times. "
        + $"After {Prose.FormatTime(GetFact("stall"))}, "
        + $"the store slows your writers down to {Prose.FormatNumber(GetFact("sustained"))} MB a second.";
}
