using System.Collections.Immutable;
using System.Numerics;
using Interview.Simulation.Formulas;
using Interview.Simulation.Kernel;
using Interview.Simulation.Kernel.Commands;
using Interview.Simulation.Traces;

namespace Interview.Simulation.Scenarios.ClusterSize;

/// <summary>The <c>cluster-size</c> state machine: nodes crash and restart while a client writes.</summary>
/// <remarks>The settings limit how many nodes may be down at the same time, but not which ones.</remarks>
internal sealed class MajoritySystem(ClusterSizeModel model) : GuardedSystem<MajorityState>(
[
    new("client", "client"),
    .. Enumerable.Range(1, model.Nodes).Select(i => new Lane($"N{i}", i <= model.Voters ? "voter" : "spare")),
])
{
    private const int Client = 0;
    private const int MaxWrites = 3;

    private readonly int _majority = model.Group.Majority.Value;

    public override MajorityState Initial => new(Down: 0, Restarts: 3, Writes: 0, Acknowledged: 0);

    public override ImmutableArray<StateInvariant<MajorityState>> Promises =>
    [
        new(
            "majority-up",
            state => LiveVoters(state).Count() >= _majority,
            state => $"The cluster stops: it needs {_majority} of its {ProseNumber.Count(model.Voters, "voter")}, "
                + $"and has {LiveVoters(state).Count()}."),
    ];

    public override IEnumerable<StateChange> Shown(MajorityState state, int lane)
    {
        if (lane != Client)
        {
            return [];
        }

        return [new("write", state.Acknowledged >= _majority ? "saved" : $"{state.Acknowledged} of {_majority}")];
    }

    public override IEnumerable<GuardedCommand<MajorityState>> Commands(MajorityState state) =>
        [Write(state), .. Enumerable.Range(1, model.Nodes).Select(node => CrashOrRestart(state, node))];

    private static bool IsDown(MajorityState state, int node) => (state.Down & (1 << node)) != 0;

    private IEnumerable<int> LiveVoters(MajorityState state) =>
        Enumerable.Range(1, model.Voters).Where(node => !IsDown(state, node));

    private GuardedCommand<MajorityState> Write(MajorityState state)
    {
        const string Name = "the client writes";
        var next = state with { Writes = state.Writes + 1, Acknowledged = LiveVoters(state).Count() };
        if (state.Writes == MaxWrites)
        {
            return Cannot(Name, state, "The client has made all three of its writes.", Client);
        }

        return Needless(Can(Name, next, writer =>
        {
            foreach (var node in LiveVoters(state))
            {
                writer.Call(Client, node, (
                    $"The client sends its write to N{node}.", $"N{node} stores it.", $"N{node} confirms.",
                    $"The client hears from N{node}."), label: "write");
            }

            var outcome = next.Acknowledged >= _majority ? "is saved" : "isn't confirmed";
            writer.AddEvent(Client, $"The write {outcome}: it needs {_majority}, and has {next.Acknowledged}.");
        }));
    }

    private GuardedCommand<MajorityState> CrashOrRestart(MajorityState state, int node)
    {
        var next = state with { Down = state.Down ^ (1 << node) };
        if (IsDown(state, node))
        {
            var name = $"N{node} restarts";
            if (state.Restarts == 0)
            {
                return Cannot(
                    name,
                    state,
                    "This run has had three restarts, and that's its limit.",
                    node,
                    TraceEventKind.Restart);
            }

            return Needless(Can(name, next with { Restarts = state.Restarts - 1 }, node, TraceEventKind.Restart));
        }

        var nodesDown = BitOperations.PopCount((uint)state.Down);
        if (nodesDown < model.Down)
        {
            return Can($"N{node} crashes", next, node, TraceEventKind.Crash);
        }

        var reason = model.Down == 0
            ? "With these settings, no node goes down."
            : $"With these settings, no more than {ProseNumber.Count(model.Down, "node")} can be down at a time.";
        return Cannot($"N{node} crashes", state, reason, node, TraceEventKind.Crash);
    }
}

/// <summary>The nodes that are down, and the outcome of the last write.</summary>
/// <param name="Down">A bit for each node that's down.</param>
/// <param name="Restarts">The number of restarts left.</param>
/// <param name="Writes">How many writes the client has made.</param>
/// <param name="Acknowledged">How many voters acknowledged the last write.</param>
internal sealed record MajorityState(int Down, int Restarts, int Writes, int Acknowledged) : IDigested
{
    public void AddTo(Fingerprint digest) => digest.Add(Down).Add(Restarts).Add(Writes).Add(Acknowledged);
}
