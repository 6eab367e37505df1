namespace Interview.Simulation.Kernel;

/// <summary>Enables symmetry reduction by identifying states that differ only by a permutation of processes.</summary>
/// <typeparam name="TState">The state type.</typeparam>
/// <remarks>
/// C. N. Ip, D. L. Dill, "Better Verification Through Symmetry", FMSD 9, 1996. The properties being checked must also
/// be symmetric.
/// </remarks>
public interface ICanonical<TState>
{
    /// <summary>Returns the smallest state, in a fixed order, among all process permutations of a state.</summary>
    /// <returns>The same state for every member of an orbit, so that orbits are counted exactly.</returns>
    TState Canonical(in TState state);
}
