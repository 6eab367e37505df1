namespace Interview.Simulation.Kernel.Commands;

/// <summary>An invariant that must hold in every reachable state.</summary>
/// <typeparam name="TState">The state type.</typeparam>
/// <param name="Name">The name of the scenario's invariant.</param>
/// <param name="Holds">Whether it holds in a state; once broken it stays broken.</param>
/// <param name="Breach">Describes the violation in a given state, as a sentence.</param>
internal sealed record StateInvariant<TState>(string Name, Func<TState, bool> Holds, Func<TState, string> Breach)
{
    /// <summary>The invariant as a model checker property.</summary>
    public Property<TState> Property => new(Name, PropertyKind.Always, Holds);
}
