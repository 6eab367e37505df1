namespace Interview.Simulation.Kernel.Runs;

/// <summary>Chooses each candidate with the same probability.</summary>
/// <param name="seed">The random seed.</param>
public sealed class SeededChooser(ulong seed) : IChooser
{
    private readonly Xoshiro256 _random = new(seed);

    /// <inheritdoc/>
    public int Choose(ReadOnlySpan<Candidate> candidates) => _random.Below(candidates.Length);
}
