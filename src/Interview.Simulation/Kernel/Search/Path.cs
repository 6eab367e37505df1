using System.Collections.Immutable;

namespace Interview.Simulation.Kernel.Search;

/// <summary>A run of a system from its initial state.</summary>
/// <typeparam name="TState">The state type.</typeparam>
/// <typeparam name="TAction">The action type.</typeparam>
/// <param name="States">
/// The states, starting with the initial state. There is one more state than there are actions.
/// </param>
/// <param name="Actions">The actions taken.</param>
/// <param name="Choices">For each action its index among those enabled in the state before it.</param>
/// <param name="LoopStart">
/// The index of the earlier state that equals the last state if the run loops; otherwise null.
/// </param>
public sealed record Path<TState, TAction>(
    ImmutableArray<TState> States,
    ImmutableArray<TAction> Actions,
    ImmutableArray<ushort> Choices,
    int? LoopStart = null)
{
    /// <summary>The state in which the run ends.</summary>
    public TState Last => States[^1];
}
