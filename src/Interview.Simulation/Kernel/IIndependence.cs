namespace Interview.Simulation.Kernel;

/// <summary>Enables partial-order reduction by identifying actions that commute.</summary>
/// <typeparam name="TAction">The action type, which must have value equality.</typeparam>
/// <remarks>
/// P. Godefroid, "Partial-Order Methods for the Verification of Concurrent Systems", LNCS 1032, 1996, section 3.1.
/// </remarks>
public interface IIndependence<TAction>
{
    /// <summary>Determines whether two actions commute and can't enable or disable each other.</summary>
    /// <returns>
    /// True only if, in every reachable state, neither action enables or disables the other, and taking both in either
    /// order gives the same state. False is always safe.
    /// </returns>
    bool AreIndependent(in TAction one, in TAction other);
}
