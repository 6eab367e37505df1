using Interview.Simulation.Formulas;
using Interview.Simulation.Traces;

namespace Interview.Simulation.Scenarios.LsmTree;

/// <summary>Builds the trace of data moving from the memtable to the last level, with total disk writes.</summary>
internal static class LsmTreeTrace
{
    private const int Writers = 0;
    private const int Disk = 1;
    private const int Memory = 2;
    private const int NewFiles = 3;
    private const double MicrosecondsInSecond = 1_000_000;

    public static Trace Build(LsmTreeModel model)
    {
        var trace = new TraceBuilder(
        [
            new Lane("writers", "clients"), new Lane("disk", "disk"), new Lane("memory", "table in memory"),
            .. Enumerable.Range(0, model.Levels + 1).Select(level => new Lane($"level {level}", "sorted files")),
        ])
        {
            AtMicroseconds = 0,
        };
        trace.Deliver(
            Writers, Memory, $"The service writes {Figure.Grouped(model.Rate, 0)} MB a second.",
            "Each write goes to the memtable.");
        trace.Deliver(
            Memory, NewFiles, "Whenever memory is full, it's written to a new file.", Total(model, 0),
            new StateChange("written", Speed(model.Rate)));
        for (var level = 1; level <= model.Levels; level++)
        {
            Merge(trace, model, level);
        }

        End(trace, model);
        return trace.Build();
    }

    private static void Merge(TraceBuilder trace, LsmTreeModel model, int level)
    {
        var above = NewFiles + level - 1;
        trace.Deliver(
            above, above + 1, DescribeMerge(model, level), Total(model, level),
            new StateChange("written", Speed(model.Rate * model.WrittenTo(level))));
    }

    private static string DescribeMerge(LsmTreeModel model, int level)
    {
        if (model.IsTiered)
        {
            return $"Level {level - 1} has {model.Ratio} runs, so they're merged into one for level {level}.";
        }

        return level == 1
            ? $"Each new file is merged into level {level}."
            : $"Level {level - 1} is full, so it's merged into level {level}.";
    }

    private static void End(TraceBuilder trace, LsmTreeModel model)
    {
        if (model.StallSeconds is not { } seconds)
        {
            trace.Add(Disk, TraceEventKind.Local, $"{model.Reason} No merge has to wait.");
            return;
        }

        trace.AtMicroseconds = (long)(seconds / 2 * MicrosecondsInSecond);
        trace.Add(
            Disk, TraceEventKind.Local,
            $"The disk can write {Figure.Grouped(model.Disk, 0)} MB a second, so merges have to wait.",
            new StateChange("waiting", $"{Figure.Grouped(model.Debt / 2.0, 1)} GB"));
        trace.AtMicroseconds = (long)(seconds * MicrosecondsInSecond);
        trace.Add(
            Disk, TraceEventKind.Violation,
            $"{model.Debt} GB of merges are waiting. The store slows the writers down to "
            + $"{Figure.Grouped(model.Sustained, 1)} MB a second.",
            new StateChange("waiting", $"{model.Debt} GB"));
    }

    private static string Total(LsmTreeModel model, int level) =>
        $"So far, that's {Figure.Grouped(model.Rate * model.WrittenDownTo(level), 1)} MB a second for the disk.";

    private static string Speed(double megabytes) => $"{Figure.Grouped(megabytes, 1)} MB/s";
}
