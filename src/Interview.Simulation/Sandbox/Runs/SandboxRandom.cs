namespace Interview.Simulation.Sandbox.Runs;

/// <summary>
/// SplitMix64. It yields the same numbers on every machine and in every release, so links keep working.
/// </summary>
internal sealed class SandboxRandom(ulong seed)
{
    private ulong _state = seed;

    public SandboxRandom Clone() => new(_state);

    /// <summary>A number between the two bounds, inclusive.</summary>
    public int NextInclusive(int min, int max)
    {
        unchecked
        {
            _state += 0x9E3779B97F4A7C15;
            var mixed = _state;
            mixed = (mixed ^ (mixed >> 30)) * 0xBF58476D1CE4E5B9;
            mixed = (mixed ^ (mixed >> 27)) * 0x94D049BB133111EB;
            return min + (int)((mixed ^ (mixed >> 31)) % (ulong)(max - min + 1));
        }
    }
}
