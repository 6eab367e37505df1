using Interview.Simulation.Formulas;
using Interview.Simulation.Kernel;
using Interview.Simulation.Traces;

namespace Interview.Simulation.Scenarios.Pbs;

/// <summary>Builds the trace of a write and a read, which is stale if the freshness target is missed.</summary>
internal static class PbsTrace
{
    private const int Writer = 0;

    public static Trace Build(PbsModel model, Xoshiro256 random)
    {
        var replicas = Enumerable.Range(1, model.System.Replicas).ToArray();
        random.Shuffle<int>(replicas);
        var written = replicas.Take(model.System.WriteQuorum).Order().ToArray();
        var others = replicas.Except(written).Order().ToArray();

        // A stale read queries replicas that lack the write. Otherwise, the read overlaps the write.
        var misses = !model.MeetsTarget;
        var reached = misses ? [] : DrawReached(model, others, random);
        var readOrder = misses ? replicas.Reverse() : replicas;
        var asked = readOrder.Take(model.System.ReadQuorum).Order().ToArray();
        var trace = new TraceBuilder(
        [
            new Lane("writer", "client"), .. replicas.Order().Select(replica => new Lane($"S{replica}", "replica")),
            new Lane("reader", "client"),
        ]);
        Write(trace, model, written, reached);
        if (model.Spreading is not null)
        {
            trace.AtMicroseconds = 1000L * model.ReadMs;
        }

        Read(trace, model, asked, [.. written, .. reached]);
        return trace.Build();
    }

    /// <summary>Draws the replicas that the write propagates to before the read.</summary>
    private static int[] DrawReached(PbsModel model, int[] replicas, Xoshiro256 random)
    {
        List<int> reached = [];
        foreach (var replica in replicas)
        {
            if (random.NextDouble() < model.Reached)
            {
                reached.Add(replica);
            }
        }

        return [.. reached];
    }

    private static void Write(TraceBuilder trace, PbsModel model, int[] written, int[] reached)
    {
        if (model.Versions > 1 && !model.MeetsTarget)
        {
            trace.Add(
                Writer, TraceEventKind.Local,
                $"Before this write, {ProseNumber.Count(model.Versions - 1, "version")} went to the same replicas.");
        }

        foreach (var replica in written)
        {
            var sent = trace.Add(Writer, TraceEventKind.Send, $"The writer sends the new version to S{replica}.");
            trace.Receive(replica, sent, $"S{replica} stores the new version.", new StateChange("version", "new"));
        }

        trace.Add(
            Writer, TraceEventKind.Local,
            $"The write is acknowledged: {ProseNumber.Count(written.Length, "replica")} "
            + $"{(written.Length == 1 ? "has" : "have")} it.");
        trace.Name("is done");
        foreach (var replica in reached)
        {
            trace.Add(
                replica, TraceEventKind.Local,
                $"S{replica} gets the new version within {ProseNumber.Of(model.ReadMs)} ms.",
                new StateChange("version", "new"));
        }
    }

    private static void Read(TraceBuilder trace, PbsModel model, int[] asked, int[] holders)
    {
        var reader = model.System.Replicas + 1;
        foreach (var replica in asked)
        {
            var version = holders.Contains(replica) ? "new" : "old";
            var sent = trace.Add(reader, TraceEventKind.Send, $"The reader asks S{replica}.");
            trace.Receive(replica, sent, $"S{replica} looks up its version.");
            var answered = trace.Add(replica, TraceEventKind.Send, $"S{replica} answers with the {version} version.");
            trace.SetData(new PbsReply(IsNew: holders.Contains(replica)));
            trace.Receive(reader, answered, $"The reader gets the {version} version from S{replica}.");
        }

        if (asked.Intersect(holders).Any())
        {
            trace.Add(reader, TraceEventKind.Local, "The read returns the new version, the newest of its answers.");
        }
        else
        {
            trace.Add(
                reader, TraceEventKind.Violation,
                model.Versions == 1
                    ? "The read returns the old version, although the new one is acknowledged."
                    : $"The read returns the old version and misses all {model.Versions} newer ones.");
        }
    }
}
