using Interview.Simulation;
using Interview.Simulation.Kernel;
using Interview.Simulation.Models;

namespace Interview.Benchmarks.Library;

/// <summary><see cref="TwoPhaseCommit"/> in the manual's style, with a record of lists as its state.</summary>
internal sealed class ListedCommit(int managers) : ISystem<ListedCommit.State, TwoPhaseAction>
{
    /// <summary>The message codes. A Prepared message is encoded as its manager's index.</summary>
    private const int Commit = -1;
    private const int Abort = -2;

    public static Property<State> Consistent { get; } = new("consistent", PropertyKind.Never, state =>
        state.Managers.IndexOf(ManagerStatus.Committed) >= 0 && state.Managers.IndexOf(ManagerStatus.Aborted) >= 0);

    public State Initial { get; } = new(
        Sequence.Repeat(managers, ManagerStatus.Working), CoordinatorStatus.Init, Sequence.Repeat(managers, false), []);

    public void Enabled(in State state, ICollection<TwoPhaseAction> into)
    {
        var isOpen = state.Coordinator == CoordinatorStatus.Init;
        AddIf(isOpen && state.Prepared.IndexOf(false) < 0, TwoPhaseActionKind.DecideCommit, 0);
        AddIf(isOpen, TwoPhaseActionKind.DecideAbort, 0);
        for (var manager = 0; manager < managers; manager++)
        {
            var isWorking = state.Managers[manager] == ManagerStatus.Working;
            AddIf(isOpen && state.Sent.IndexOf(manager) >= 0, TwoPhaseActionKind.ReceivePrepared, manager);
            AddIf(isWorking, TwoPhaseActionKind.Prepare, manager);
            AddIf(isWorking, TwoPhaseActionKind.ChooseAbort, manager);
            AddIf(state.Sent.IndexOf(Commit) >= 0, TwoPhaseActionKind.ReceiveCommit, manager);
            AddIf(state.Sent.IndexOf(Abort) >= 0, TwoPhaseActionKind.ReceiveAbort, manager);
        }

        void AddIf(bool isEnabled, TwoPhaseActionKind kind, int manager)
        {
            if (isEnabled)
            {
                into.Add(new(kind, manager));
            }
        }
    }

    public bool TryApply(in State state, in TwoPhaseAction action, out State next)
    {
        var manager = action.Manager;
        next = action.Kind switch
        {
            TwoPhaseActionKind.DecideCommit => Sent(state, Commit) with { Coordinator = CoordinatorStatus.Committed },
            TwoPhaseActionKind.DecideAbort => Sent(state, Abort) with { Coordinator = CoordinatorStatus.Aborted },
            TwoPhaseActionKind.ReceivePrepared => state with { Prepared = state.Prepared.With(manager, true) },
            TwoPhaseActionKind.Prepare => With(Sent(state, manager), manager, ManagerStatus.Prepared),
            TwoPhaseActionKind.ReceiveCommit => With(state, manager, ManagerStatus.Committed),
            _ => With(state, manager, ManagerStatus.Aborted),
        };
        return true;
    }

    public ulong Fingerprint(in State state)
    {
        var digest = new Fingerprint().Add((int)state.Coordinator);
        for (var manager = 0; manager < managers; manager++)
        {
            digest.Add((int)state.Managers[manager]).Add(state.Prepared[manager] ? 1 : 0);
        }

        foreach (var message in state.Sent)
        {
            digest.Add(message - Abort);
        }

        return digest.Value;
    }

    public ISystem<State, TwoPhaseAction> ForAnotherThread() => this;

    private static State With(State state, int manager, ManagerStatus status) =>
        state with { Managers = state.Managers.With(manager, status) };

    private static State Sent(State state, int message) => state with
    {
        Sent = Sequence.Over(state.Sent.Items.Insert(~state.Sent.Items.AsSpan().BinarySearch(message), message)),
    };

    /// <summary>The managers, the coordinator, the votes that it has, and the sorted set of messages.</summary>
    internal sealed record State(
        Sequence<ManagerStatus> Managers, CoordinatorStatus Coordinator, Sequence<bool> Prepared, Sequence<int> Sent);
}
