namespace Interview.Simulation.Kernel.Search;

/// <summary>Wraps a system to skip some actions without changing the indexes of the others.</summary>
/// <param name="isNeedless">Which actions to leave out.</param>
internal sealed class PrunedSystem<TState, TAction>(ISystem<TState, TAction> system, Func<TAction, bool> isNeedless)
    : ISystem<TState, TAction>
    where TState : IEquatable<TState>
{
    public TState Initial => system.Initial;

    public void Enabled(in TState state, ICollection<TAction> into) => system.Enabled(state, into);

    public bool TryApply(in TState state, in TAction action, out TState next)
    {
        next = state;
        return !isNeedless(action) && system.TryApply(state, action, out next);
    }

    public ulong Fingerprint(in TState state) => system.Fingerprint(state);

    public int BytesOf(in TState state) => WaitingList<TState>.BytesOf(system, state);
}
