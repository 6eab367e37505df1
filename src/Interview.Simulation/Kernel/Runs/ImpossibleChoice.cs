namespace Interview.Simulation.Kernel.Runs;

/// <summary>Creates exceptions for choices that aren't enabled.</summary>
internal static class ImpossibleChoice
{
    /// <summary>Creates the exception for an invalid choice at a step.</summary>
    /// <param name="step">The step, from 1.</param>
    /// <param name="choice">The choice asked for.</param>
    /// <param name="possible">The choices that are possible there.</param>
    public static ArgumentOutOfRangeException At(int step, int choice, IReadOnlyCollection<int> possible) => new(
        nameof(choice),
        choice,
        possible.Count == 0
            ? $"Step {step}: the run is over, so there's nothing to choose."
            : $"Step {step}: the choice must be one of {string.Join(", ", possible)}.");
}
