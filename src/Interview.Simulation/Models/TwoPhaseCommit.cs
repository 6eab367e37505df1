using Interview.Simulation.Kernel;

namespace Interview.Simulation.Models;

/// <summary>
/// An abstract model of two-phase commit, with no crashes or losses. Sent messages stay deliverable forever.
/// </summary>
/// <remarks>
/// J. Gray, L. Lamport, "Consensus on Transaction Commit", ACM TODS 31(1), 2006: the protocol of section 3, as the
/// module TwoPhase of the appendix has it. Receiving a message again is a step that leads back to the same state.
/// </remarks>
public sealed class TwoPhaseCommit
    : ISystem<TwoPhaseState, TwoPhaseAction>,
        ICanonical<TwoPhaseState>,
        IIndependence<TwoPhaseAction>,
        INarrated<TwoPhaseState, TwoPhaseAction>
{
    /// <summary>The maximum number of resource managers.</summary>
    public const int MaxManagers = 15;

    /// <summary>Creates a model with the given number of resource managers.</summary>
    /// <param name="managers">How many resource managers, from 1 to <see cref="MaxManagers"/>.</param>
    /// <exception cref="ArgumentOutOfRangeException">The value is out of range.</exception>
    public TwoPhaseCommit(int managers)
    {
        Managers = Required.Within(managers, 1, MaxManagers);
    }

    /// <summary>The number of resource managers.</summary>
    public int Managers { get; }

    /// <inheritdoc/>
    public TwoPhaseState Initial => default;

    /// <summary>The invariant that no resource manager commits while another aborts.</summary>
    public Property<TwoPhaseState> Consistent => new(
        "all resource managers agree",
        PropertyKind.Never,
        state => Count(state, ManagerStatus.Committed) > 0 && Count(state, ManagerStatus.Aborted) > 0);

    /// <summary>The property that some run commits on every resource manager.</summary>
    public Property<TwoPhaseState> AllCommit => new(
        "all commit", PropertyKind.Reachable, state => Count(state, ManagerStatus.Committed) == Managers);

    /// <summary>The property that some run aborts on every resource manager.</summary>
    public Property<TwoPhaseState> AllAbort => new(
        "all abort", PropertyKind.Reachable, state => Count(state, ManagerStatus.Aborted) == Managers);

    /// <inheritdoc/>
    public void Enabled(in TwoPhaseState state, ICollection<TwoPhaseAction> into)
    {
        var isUndecided = state.Coordinator == CoordinatorStatus.Init;
        if (isUndecided && AllReceived(state))
        {
            into.Add(new(TwoPhaseActionKind.DecideCommit, 0));
        }

        if (isUndecided)
        {
            into.Add(new(TwoPhaseActionKind.DecideAbort, 0));
        }

        for (var manager = 0; manager < Managers; manager++)
        {
            if (isUndecided && state.HasSent(manager))
            {
                into.Add(new(TwoPhaseActionKind.ReceivePrepared, manager));
            }

            if (state.GetStatus(manager) == ManagerStatus.Working)
            {
                into.Add(new(TwoPhaseActionKind.Prepare, manager));
                into.Add(new(TwoPhaseActionKind.ChooseAbort, manager));
            }

            if (state.IsCommitSent)
            {
                into.Add(new(TwoPhaseActionKind.ReceiveCommit, manager));
            }

            if (state.IsAbortSent)
            {
                into.Add(new(TwoPhaseActionKind.ReceiveAbort, manager));
            }
        }
    }

    /// <inheritdoc/>
    public bool TryApply(in TwoPhaseState state, in TwoPhaseAction action, out TwoPhaseState next)
    {
        next = action.Kind switch
        {
            TwoPhaseActionKind.DecideCommit => state.With(CoordinatorStatus.Committed),
            TwoPhaseActionKind.DecideAbort => state.With(CoordinatorStatus.Aborted),
            TwoPhaseActionKind.ReceivePrepared => state.WithReceived(action.Manager),
            TwoPhaseActionKind.Prepare => state.With(action.Manager, ManagerStatus.Prepared),
            TwoPhaseActionKind.ReceiveCommit => state.With(action.Manager, ManagerStatus.Committed),
            _ => state.With(action.Manager, ManagerStatus.Aborted),
        };
        return true;
    }

    /// <inheritdoc/>
    public ulong Fingerprint(in TwoPhaseState state) => state.Fingerprint;

    /// <inheritdoc/>
    public ISystem<TwoPhaseState, TwoPhaseAction> ForAnotherThread() => this;

    /// <inheritdoc/>
    public TwoPhaseState Canonical(in TwoPhaseState state) => state.Sorted(Managers);

    /// <inheritdoc/>
    public bool AreIndependent(in TwoPhaseAction one, in TwoPhaseAction other)
    {
        // A decision ends vote collection and sends a message, so it commutes only with casting votes.
        if (IsDecision(one) || IsDecision(other))
        {
            return IsVote(one) || IsVote(other);
        }

        return one.Manager != other.Manager;
    }

    /// <inheritdoc/>
    public string Name(in TwoPhaseState state, in TwoPhaseAction action) => TwoPhaseText.Name(action);

    /// <inheritdoc/>
    public void Disabled(in TwoPhaseState state, ICollection<DisabledAction> into) =>
        TwoPhaseText.Disabled(state, Managers, into);

    /// <inheritdoc/>
    public INarrator<TwoPhaseState, TwoPhaseAction> Narrate() => new TwoPhaseNarrator(Managers);

    private static bool IsDecision(TwoPhaseAction action) =>
        action.Kind is TwoPhaseActionKind.DecideCommit or TwoPhaseActionKind.DecideAbort;

    private static bool IsVote(TwoPhaseAction action) =>
        action.Kind is TwoPhaseActionKind.Prepare or TwoPhaseActionKind.ChooseAbort;

    private bool AllReceived(in TwoPhaseState state)
    {
        for (var manager = 0; manager < Managers; manager++)
        {
            if (!state.IsReceived(manager))
            {
                return false;
            }
        }

        return true;
    }

    private int Count(in TwoPhaseState state, ManagerStatus status)
    {
        var count = 0;
        for (var manager = 0; manager < Managers; manager++)
        {
            if (state.GetStatus(manager) == status)
            {
                count++;
            }
        }

        return count;
    }
}
