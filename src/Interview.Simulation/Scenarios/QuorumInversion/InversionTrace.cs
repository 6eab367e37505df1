using System.Collections.Immutable;
using Interview.Simulation.Clusters;
using Interview.Simulation.Kernel;
using Interview.Simulation.Traces;

namespace Interview.Simulation.Scenarios.QuorumInversion;

/// <summary>Runs the two reads on an untimed cluster, with given quorums.</summary>
internal sealed class InversionTrace
{
    private readonly InversionModel _model;
    private readonly InversionNode _node;
    private readonly ClusterRun<InversionProcess, InversionMessage> _run;

    private InversionTrace(InversionModel model, ulong first, ulong second)
    {
        _model = model;
        _node = new InversionNode(model.Rules(first, second));
        _run = new(new(_node, new ClusterOptions(_node.Processes, Network.Unordered)));
        Write();
        ExchangeWithEach(_node.FirstReader, first);
        if (_run.State.Nodes[_node.FirstReader].Stage == ReaderStage.WritesBack)
        {
            ExchangeWithEach(_node.FirstReader, first);
        }

        // The responses determine the second read's result, so its own write-back is omitted.
        _run.Deliver(_node.FirstReader, _node.SecondReader);
        ExchangeWithEach(_node.SecondReader, second);
    }

    /// <summary>Runs both reads and returns the trace and their results.</summary>
    public static InversionRun Run(InversionModel model, ulong first, ulong second)
    {
        var story = new InversionTrace(model, first, second);
        var run = story._run;
        var node = story._node;
        var firstIsNew = run.State.Nodes[node.FirstReader].HasNew;
        var secondIsNew = run.State.Nodes[node.SecondReader].HasNew;
        return new(End(run.Trace, node, firstIsNew, secondIsNew), firstIsNew, secondIsNew);
    }

    /// <summary>Builds the trace of a run, with a new-then-old inversion if one is possible.</summary>
    public static Trace Build(InversionModel model, ulong seed)
    {
        var pairs = model.Inverted.IsEmpty ? GetSafePairs(model) : model.Inverted;
        var (first, second) = pairs[new Xoshiro256(seed).Below(pairs.Length)];
        return Run(model, first, second).Trace;
    }

    /// <summary>
    /// Returns the pairs that best show why the invariant holds: if possible, those in which the second read sees the
    /// new value only because the first wrote it back.
    /// </summary>
    private static ImmutableArray<(ulong First, ulong Second)> GetSafePairs(InversionModel model)
    {
        var firstIsNew = model.Pairs.Where(pair => model.ReadsNew(pair.First)).ToImmutableArray();
        var byWriteBack = firstIsNew.Where(pair => !model.ReadsNew(pair.Second)).ToImmutableArray();
        if (!byWriteBack.IsEmpty)
        {
            return byWriteBack;
        }

        return firstIsNew.IsEmpty ? model.Pairs : firstIsNew;
    }

    private static Trace End(Trace trace, InversionNode node, bool firstIsNew, bool secondIsNew)
    {
        if (firstIsNew && !secondIsNew)
        {
            return trace.With(
                node.SecondReader,
                TraceEventKind.Violation,
                "Reader 2 has the old value, although reader 1 had the new one before reader 2 began.");
        }

        var ending = (firstIsNew, secondIsNew) switch
        {
            (true, _) => "Reader 2 also gets the new value: reads don't go backward.",
            (_, true) => "Reader 1 had the old value, and reader 2 gets the new one: reads don't go backward.",
            _ => "Both reads return the old value: the write hasn't reached them yet.",
        };
        return trace.With(node.SecondReader, TraceEventKind.Local, ending);
    }

    private void Write()
    {
        if (!_model.HasLeader)
        {
            for (var i = 0; i < _model.Progress; i++)
            {
                Exchange(_node.Writer, i);
            }

            return;
        }

        _run.Deliver(_node.Writer, InversionNode.Leader);
        for (var i = 0; i < _model.Progress; i++)
        {
            if (i != InversionNode.Leader)
            {
                Exchange(InversionNode.Leader, i);
            }

            // The leader answers the writer once, when enough replicas have the write.
            _run.TryDeliver(InversionNode.Leader, _node.Writer);
        }
    }

    private void ExchangeWithEach(int client, ulong set)
    {
        for (var i = 0; i < _model.Replicas; i++)
        {
            var isInSet = (set & (1UL << i)) != 0;
            if (isInSet)
            {
                Exchange(client, i);
            }
        }
    }

    /// <summary>Delivers a request to a replica, and then its response.</summary>
    private void Exchange(int client, int replica)
    {
        _run.Deliver(client, replica);
        var isWriterDone = client == _node.Writer && _run.State.Nodes[client].HasNew;
        if (!isWriterDone)
        {
            _run.Deliver(replica, client);
        }
    }
}
