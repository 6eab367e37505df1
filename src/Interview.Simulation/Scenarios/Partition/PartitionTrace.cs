using System.Collections.Immutable;
using Interview.Simulation.Traces;

namespace Interview.Simulation.Scenarios.Partition;

/// <summary>Builds the trace of a write and a fresh read on each side, then the partition healing.</summary>
internal sealed class PartitionTrace
{
    private readonly PartitionModel _model;
    private readonly TraceBuilder _trace;
    private readonly ImmutableArray<int> _representatives;
    private readonly int _key;

    private PartitionTrace(PartitionModel model)
    {
        _model = model;
        _key = model.ShownKey;
        _representatives = model.Representatives;
        List<Lane> lanes =
        [
            .. Enumerable.Range(0, model.Nodes)
                .Select(node => new Lane($"S{node + 1}", $"node on side {PartitionModel.Name(model.GetSide(node))}")),
        ];
        if (model.HasWitness)
        {
            lanes.Add(new Lane("W", "witness"));
        }

        _trace = new TraceBuilder([.. lanes]);
    }

    public static Trace Build(PartitionModel model)
    {
        var run = new PartitionTrace(model);
        run._trace.Add(
            0, TraceEventKind.Partition,
            model.Sides.Length == 1
                ? "All nodes are on one side, so nothing is split."
                : $"The network is split into {model.Sizes}.");
        foreach (var node in run._representatives)
        {
            run.Write(node);
        }

        foreach (var node in run._representatives)
        {
            run.Read(node);
        }

        run._trace.Add(0, TraceEventKind.Heal, $"After {model.Seconds} s the network heals.");
        run.End();
        return run._trace.Build();
    }

    private string GetKey(int client) => $"key {_model.GetKey(client) + 1}";

    private void Write(int node)
    {
        var name = $"S{node + 1}";
        var side = _model.GetSide(node);
        _trace.Add(node, TraceEventKind.Invoke, $"Client {node + 1} writes {GetKey(node)} = {node + 1} at {name}.");
        _trace.SetData(new PartitionWrite(_model.GetKey(node), node + 1, _model.Answers(side)));
        for (var other = 0; other < _model.Nodes; other++)
        {
            if (other != node)
            {
                Ask(node, other, $"S{other + 1}", reaches: _model.GetSide(other) == side);
            }
        }

        if (_model.HasWitness)
        {
            // The witness has the lane after the last node, and only side A reaches it.
            Ask(node, _model.Nodes, "W", reaches: side == 0);
        }

        _trace.Add(node, TraceEventKind.Return, DescribeWriteResult(name, side));
        _trace.Name("answers the write");
    }

    private string DescribeWriteResult(string name, int side)
    {
        var votes = $"its side has {_model.GetVotes(side)} of {_model.Votes} votes";
        if (!_model.Answers(side))
        {
            return $"{name} refuses the write: {votes}, and {_model.Majority} are needed.";
        }

        var reason = _model.OnlyMajority ? votes : "it doesn't wait for the others";
        return $"{name} acknowledges the write: {reason}.";
    }

    private void Ask(int node, int other, string name, bool reaches)
    {
        var sent = _trace.Add(node, TraceEventKind.Send, $"S{node + 1} sends the write to {name}.");
        if (reaches)
        {
            _trace.Receive(other, sent, $"{name} gets it and agrees.");
            Agree(node, other, name);
        }
        else
        {
            _trace.Drop(other, sent, $"The write does not reach {name} across the split.");
        }
    }

    /// <summary>Adds a peer's acknowledgment, which the node awaits only under the majority policy.</summary>
    private void Agree(int node, int other, string name)
    {
        if (_model.OnlyMajority)
        {
            var sent = _trace.Add(other, TraceEventKind.Send, $"{name} answers.");
            _trace.Receive(node, sent, $"S{node + 1} has a vote from {name}.");
        }
    }

    private void Read(int node)
    {
        var name = $"S{node + 1}";
        var side = _model.GetSide(node);
        if (!_model.AnswersReads(side))
        {
            _trace.Add(node, TraceEventKind.Return, $"{name} also refuses a fresh read of {GetKey(node)}.");
            _trace.Name("refuses the read");
            return;
        }

        var value = _model.Answers(side) ? $"{node + 1}" : "its old value";
        var lastWriter = GetAcknowledgedWriters(_model.GetKey(node)).LastOrDefault(node);
        if (lastWriter == node)
        {
            _trace.Add(node, TraceEventKind.Return, $"{name} answers a fresh read: {GetKey(node)} = {value}.");
            _trace.Name("answers the read");
        }
        else
        {
            _trace.Add(
                node,
                TraceEventKind.Violation,
                $"{name} answers a fresh read with {GetKey(node)} = {value}, "
                + $"although {lastWriter + 1} was acknowledged "
                + $"on side {PartitionModel.Name(_model.GetSide(lastWriter))}.");
        }
    }

    private IEnumerable<int> GetAcknowledgedWriters(int key) =>
        _representatives.Where(client => _model.GetKey(client) == key && _model.Answers(_model.GetSide(client)));

    private void End()
    {
        if (!_model.ConflictingKeys.IsEmpty)
        {
            var values = GetAcknowledgedWriters(_key).Count();
            _trace.Add(
                0,
                TraceEventKind.Violation,
                $"Key {_key + 1} has {values} acknowledged values, and all but one must be discarded or merged.");
        }
        else if (!_model.Progresses)
        {
            _trace.Add(0, TraceEventKind.Violation, "No side could answer while the split lasted.");
        }
    }
}
