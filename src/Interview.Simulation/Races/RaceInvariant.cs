using Interview.Simulation.Programs;

namespace Interview.Simulation.Races;

/// <summary>A scenario's invariant, as a condition on the ending of its race.</summary>
/// <param name="Violation">A clause that says what happens if it doesn't hold.</param>
internal sealed record RaceInvariant(string Name, Func<ProgramState, bool> Holds, string Violation)
{
    /// <summary>Whether the model checks it after every step, instead of only at the end.</summary>
    public bool IsAlways { get; init; }
}
