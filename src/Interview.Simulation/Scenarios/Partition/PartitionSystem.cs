using System.Collections.Immutable;
using Interview.Simulation.Kernel.Commands;
using Interview.Simulation.Traces;

namespace Interview.Simulation.Scenarios.Partition;

/// <summary>The <c>partition</c> state machine: partition, write, read, and heal in any order.</summary>
/// <remarks>
/// One client represents each side, and writes and reads its key once. A write reaches all nodes on its side
/// immediately. After the partition heals, every node has the latest value.
/// </remarks>
internal sealed class PartitionSystem : GuardedSystem<PartitionState>
{
    private const int NoClient = -1;

    private readonly PartitionModel _model;

    /// <summary>The client that represents each side.</summary>
    private readonly ImmutableArray<int> _representatives;

    public PartitionSystem(PartitionModel model)
        : base(
            [
                .. Enumerable.Range(0, model.Nodes).Select(node =>
                    new Lane($"S{node + 1}", $"node on side {PartitionModel.Name(model.GetSide(node))}")),
            ])
    {
        _model = model;
        _representatives = model.Representatives;
        Initial = new(
            LinkState.Whole,
            Values: Sequence.Repeat(model.Keys * model.Sides.Length, NoClient),
            Newest: Sequence.Repeat(model.Keys, NoClient),
            WroteOn: Sequence.Repeat(model.Keys, 0),
            Written: 0,
            Read: 0,
            Refused: 0,
            IsStale: false);
    }

    public override PartitionState Initial { get; }

    public override ImmutableArray<StateInvariant<PartitionState>> Promises =>
    [
        new(
            "one-truth",
            state => !state.IsStale && state.WroteOn.All(sides => int.PopCount(sides) <= 1),
            state => state.IsStale
                ? "A fresh read misses a write that was acknowledged before it."
                : "A key has different acknowledged values on two sides."),
        new(
            "progress",
            state => int.PopCount(state.Refused) < _model.Sides.Length,
            _ => "Every side has refused its client: none gets an answer."),
    ];

    public override IEnumerable<StateChange> Shown(PartitionState state, int lane) =>
        _representatives.Select(_model.GetKey).Distinct().Select(key =>
            new StateChange(GetKeyName(key), Text(state.Values[(_model.GetSide(lane) * _model.Keys) + key])));

    public override IEnumerable<GuardedCommand<PartitionState>> Commands(PartitionState state) =>
    [
        .. _representatives.Where(client => !HasBit(state.Written, client)).Select(client => Write(state, client)),
        .. _representatives.Where(client => !HasBit(state.Read, client)).Select(client => Read(state, client)),
        Cut(state),
        Heal(state),
    ];

    private static string Text(int client) => client == NoClient ? "none" : $"{client + 1}";

    private static bool HasBit(int bits, int index) => (bits & (1 << index)) != 0;

    private static int SetBit(int bits, int index) => bits | (1 << index);

    private int ValueAt(PartitionState state, int client) => state.Values[GetIndex(_model.GetSide(client), client)];

    private string GetClientName(int client) => $"client {PartitionModel.Name(_model.GetSide(client))}";

    private string GetKeyName(int key) => _model.Keys == 1 ? "x" : $"k{key + 1}";

    private int GetIndex(int side, int client) => (side * _model.Keys) + _model.GetKey(client);

    private bool Answers(PartitionState state, int client) =>
        state.Link != LinkState.Split || _model.Answers(_model.GetSide(client));

    private GuardedCommand<PartitionState> Write(PartitionState state, int client)
    {
        var key = _model.GetKey(client);
        var name = $"{GetClientName(client)} writes {GetKeyName(key)} = {client + 1}";
        var side = _model.GetSide(client);
        var afterRequest = state with { Written = SetBit(state.Written, client) };
        if (!Answers(state, client))
        {
            return Refuse(afterRequest, client, name);
        }

        var isSplit = state.Link == LinkState.Split;
        var values = state.Values;
        for (var index = 0; index < _model.Sides.Length; index++)
        {
            if (!isSplit || index == side)
            {
                values = values.With(GetIndex(index, client), client);
            }
        }

        var wroteOn = state.WroteOn;
        if (isSplit)
        {
            wroteOn = wroteOn.With(key, SetBit(wroteOn[key], side));
        }

        return Can(
            name,
            afterRequest with { Values = values, Newest = state.Newest.With(key, client), WroteOn = wroteOn },
            writer => TraceWrite(writer, client, name, isSplit));
    }

    private void TraceWrite(TraceWriter writer, int client, string name, bool isSplit)
    {
        writer.AddEvent(client, TraceEventKind.Invoke, Sentence(name));
        for (var node = 0; node < _model.Nodes; node++)
        {
            if (node == client)
            {
                continue;
            }

            var peer = Lanes[node].Id;
            writer.Send(client, node, peer, new BroadcastSentence($"{Lanes[client].Id} sends the write to"));
            writer.SetMessageLabel("write");
            if (isSplit && _model.GetSide(node) != _model.GetSide(client))
            {
                writer.Drop(node, peer, new BroadcastSentence("The write does not reach", " across the split."));
            }
            else
            {
                writer.Receive(node, peer, $"{peer} stores it and agrees.");
            }
        }

        writer.AddEvent(client, TraceEventKind.Return, $"{Lanes[client].Id} acknowledges the write.");
    }

    private GuardedCommand<PartitionState> Read(PartitionState state, int client)
    {
        var name = $"{GetClientName(client)} reads {GetKeyName(_model.GetKey(client))}";
        var afterRequest = state with { Read = SetBit(state.Read, client) };
        if (state.Link == LinkState.Split && !_model.AnswersReads(_model.GetSide(client)))
        {
            return Refuse(afterRequest, client, name);
        }

        var value = ValueAt(state, client);
        return Can(
            name,
            afterRequest with { IsStale = state.IsStale || value != state.Newest[_model.GetKey(client)] },
            writer =>
            {
                writer.AddEvent(client, TraceEventKind.Invoke, Sentence(name));
                writer.AddEvent(
                    client, TraceEventKind.Return, $"{Lanes[client].Id} answers with the value {Text(value)}.");
            });
    }

    private GuardedCommand<PartitionState> Refuse(PartitionState afterRequest, int client, string name)
    {
        var side = _model.GetSide(client);
        return Can(name, afterRequest with { Refused = SetBit(afterRequest.Refused, side) }, writer =>
        {
            writer.AddEvent(client, TraceEventKind.Invoke, Sentence(name));
            writer.AddEvent(
                client,
                TraceEventKind.Return,
                $"{Lanes[client].Id} refuses: its side has {_model.GetVotes(side)} of {_model.Votes} votes, and "
                + $"{_model.Majority} are needed.");
        });
    }

    private GuardedCommand<PartitionState> Cut(PartitionState state)
    {
        var name = $"the network splits into {_model.Sizes}";
        if (_model.Sides.Length == 1)
        {
            return Cannot(name, state, "The settings put all nodes on one side.", lane: null, TraceEventKind.Partition);
        }

        return state.Link switch
        {
            LinkState.Whole => Can(name, state with { Link = LinkState.Split }, writer =>
            {
                var sides = Enumerable.Range(0, _model.Nodes).GroupBy(_model.GetSide);
                writer.AddEvent(0, TraceEventKind.Partition, Sentence(name));
                writer.SetData(new NetworkSplit([.. sides.Select(side => side.ToArray())]));
            }),
            LinkState.Split => Cannot(
                name, state, "The network is already partitioned.", lane: null, TraceEventKind.Partition),
            _ => Cannot(
                name, state, "The network can only be partitioned once per run.", lane: null, TraceEventKind.Partition),
        };
    }

    private GuardedCommand<PartitionState> Heal(PartitionState state)
    {
        const string Name = "the network heals";
        if (state.Link != LinkState.Split)
        {
            return Cannot(Name, state, "The network isn't partitioned.", lane: null);
        }

        var values = state.Values;
        for (var index = 0; index < values.Count; index++)
        {
            var key = index % _model.Keys;
            values = values.With(index, state.Newest[key]);
        }

        return Can(Name, state with { Link = LinkState.Healed, Values = values }, writer =>
        {
            writer.AddEvent(0, TraceEventKind.Heal, "The network heals.");
            for (var node = 0; node < _model.Nodes; node++)
            {
                writer.AddEvent(node, $"{Lanes[node].Id} catches up on the latest values.");
            }
        });
    }
}
