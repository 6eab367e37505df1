namespace Interview.Simulation.Kernel.Commands;

/// <summary>Adds the parts of a state to its digest.</summary>
internal static class Digests
{
    /// <summary>Adds a sequence's length and items to a digest.</summary>
    public static Fingerprint AddAll(this Fingerprint digest, Sequence<int> numbers)
    {
        digest.Add(numbers.Count);
        foreach (var number in numbers)
        {
            digest.Add(number);
        }

        return digest;
    }
}
