using System.Runtime.InteropServices;
using Interview.Simulation.Kernel.Search;

namespace Interview.Simulation.Kernel.Runs;

/// <summary>A system whose states remember whether a property was decided on the way to them.</summary>
internal sealed class JudgedSystem<TState, TAction>(ISystem<TState, TAction> system, Property<TState> property)
    : ISystem<Judged<TState>, TAction>
    where TState : IEquatable<TState>
{
    public Judged<TState> Initial => new(system.Initial, property.IsDecidedBy(system.Initial));

    public void Enabled(in Judged<TState> state, ICollection<TAction> into) => system.Enabled(state.State, into);

    public bool TryApply(in Judged<TState> state, in TAction action, out Judged<TState> next)
    {
        if (!system.TryApply(state.State, action, out var after))
        {
            next = state;
            return false;
        }

        next = new(after, state.IsDecided || property.IsDecidedBy(after));
        return true;
    }

    public ulong Fingerprint(in Judged<TState> state)
    {
        var plain = system.Fingerprint(state.State);
        return state.IsDecided ? ~plain : plain;
    }

    public int BytesOf(in Judged<TState> state) => WaitingList<TState>.BytesOf(system, state.State) + sizeof(long);
}

/// <summary>A state, and whether it or one before it decided a property.</summary>
[StructLayout(LayoutKind.Auto)]
internal readonly record struct Judged<TState>(TState State, bool IsDecided)
    where TState : IEquatable<TState>;
