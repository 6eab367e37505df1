using System.Collections.Immutable;
using Interview.Simulation.Traces;

namespace Interview.Simulation.Scenarios.LwwSkew;

/// <summary>Builds the trace of the two writes, versioned by the key's owner if any, and the merge.</summary>
internal static class LwwSkewTrace
{
    private const int A = 0;
    private const int B = 1;
    private const int Owner = 2;
    private const long MicrosecondsPerSecond = 1_000_000;

    /// <summary>Returns the lanes for the two replicas and the key's owner, if any.</summary>
    public static ImmutableArray<Lane> GetLanes(LwwSkewModel model)
    {
        ImmutableArray<Lane> replicas = [new("A", "replica"), new("B", "replica")];
        if (!model.HasOwner)
        {
            return replicas;
        }

        return [.. replicas, new("owner", "owner of the key")];
    }

    public static Trace Build(LwwSkewModel model)
    {
        var writeOfBMicroseconds = (long)(model.Delay * MicrosecondsPerSecond);
        var trace = new TraceBuilder(GetLanes(model)) { AtMicroseconds = 0 };
        Write(
            trace, model, A, $"A writes; its clock shows {LwwSkewModel.FormatSeconds(model.Skew)} s at real time 0 s.");
        if (model.HasHeard)
        {
            var message = trace.Add(A, TraceEventKind.Send, "A sends B a message that carries its timestamp.");
            trace.AtMicroseconds = writeOfBMicroseconds;
            trace.Receive(B, message, "B receives it before it writes.");
        }

        trace.AtMicroseconds = writeOfBMicroseconds;
        Write(
            trace,
            model,
            B,
            $"B writes; its clock shows {LwwSkewModel.FormatSeconds(model.Delay)} s, which is the real time.");
        Merge(trace, model);
        foreach (var attempt in model.Tries.Skip(1))
        {
            Retry(trace, attempt);
        }

        return trace.Build();
    }

    /// <summary>Adds a retry by B. B already has A's write, so a retry with a lower timestamp is lost.</summary>
    private static void Retry(TraceBuilder trace, LwwTry attempt)
    {
        trace.AtMicroseconds = (long)(attempt.At * MicrosecondsPerSecond);
        var writes = $"B writes again, stamped {attempt.Stamp}";
        if (!attempt.Survives)
        {
            trace.Add(B, TraceEventKind.Local, $"{writes}, and that write is lost, too.");
            trace.SetData(attempt);
            return;
        }

        StateChange[] written = [new("value", "B"), new("stamp", attempt.Stamp)];
        trace.Add(B, TraceEventKind.Local, $"{writes}, which beats A's stamp.", [.. written]);
        trace.SetData(attempt);
        var sent = trace.Add(B, TraceEventKind.Send, "B sends that write to A.");
        trace.Receive(A, sent, "A keeps the write from B.", [.. written]);
    }

    /// <summary>Adds a write, timestamped by the local clock or versioned by the key's owner.</summary>
    private static void Write(TraceBuilder trace, LwwSkewModel model, int node, string localWriteText)
    {
        var name = node == A ? "A" : "B";
        var stamp = node == A ? model.StampA : model.StampB;
        StateChange[] written = [new("value", name), new("stamp", stamp)];
        if (!model.HasOwner)
        {
            trace.Add(node, TraceEventKind.Local, localWriteText, [.. written]);
            return;
        }

        var asked = trace.Add(node, TraceEventKind.Send, $"{name} sends its write to the key's owner.");
        trace.Receive(Owner, asked, $"The owner numbers it: {stamp}.", new StateChange("newest", stamp));
        var answered = trace.Add(Owner, TraceEventKind.Send, $"The owner answers {name}: {stamp}.");
        trace.Receive(node, answered, $"{name} stores its write as {stamp}.", [.. written]);
    }

    private static void Merge(TraceBuilder trace, LwwSkewModel model)
    {
        var stamp = model.LaterSurvives ? model.StampB : model.StampA;
        StateChange[] merged = [new("value", model.Survivor), new("stamp", stamp)];
        var fromA = trace.Add(A, TraceEventKind.Send, $"A sends its write, stamped {model.StampA}.");
        var fromB = trace.Add(B, TraceEventKind.Send, $"B sends its write, stamped {model.StampB}.");

        // The messages take a second, but always arrive before B's next try.
        var seconds = model.Tries.Length > 1 ? Math.Min(1, model.Delay / 2) : 1;
        trace.AtMicroseconds += (long)(seconds * MicrosecondsPerSecond);
        trace.Receive(A, fromB, $"A keeps the write from {model.Survivor}.", [.. merged]);
        trace.Receive(B, fromA, $"B keeps the write from {model.Survivor}.", [.. merged]);
        if (!model.LaterSurvives)
        {
            trace.Add(B, TraceEventKind.Violation, "B's write was made later, was acknowledged, and is gone.");
        }
    }
}
