namespace Interview.Simulation.Kernel;

/// <summary>Builds a 64-bit hash of a sequence of values that is stable across processes and machines.</summary>
/// <remarks>
/// FNV-1a over 64-bit words (G. Fowler, L. Noll, K.-P. Vo, RFC 9923), finalized with the SplitMix64 mixer. Strings are
/// length-prefixed, so adjacent strings can't be confused with one. Not cryptographically secure.
/// </remarks>
public sealed class Fingerprint
{
    private const ulong OffsetBasis = 0xCBF29CE484222325;
    private const ulong Prime = 0x100000001B3;

    private ulong _state = OffsetBasis;

    /// <summary>A hash of the positions of small negative numbers, or 0 if there are none.</summary>
    private ulong _signs;

    /// <summary>The hash of the values added so far.</summary>
    /// <remarks>If the values can be negative, use <see cref="SignedValue"/>.</remarks>
    public ulong Value => SplitMix64.Mix(_state);

    /// <summary>
    /// A hash that is also safe for negative numbers. It equals <see cref="Value"/> if none were added.
    /// </summary>
    /// <remarks>
    /// In <see cref="Value"/>, two changes of sign can cancel out: 1 and 1 often give the same as -1 and -1. It stays
    /// that way because links to runs depend on it.
    /// </remarks>
    public ulong SignedValue => Value ^ _signs;

    /// <summary>Returns the hash of a single string.</summary>
    public static ulong Of(string text) => new Fingerprint().Add(text).Value;

    /// <summary>Adds a number to the hash and returns this instance.</summary>
    public Fingerprint Add(long number)
    {
        if (number is < 0 and >= int.MinValue)
        {
            _signs = SplitMix64.Mix(unchecked(_signs + _state));
        }

        _state = unchecked((_state ^ (ulong)number) * Prime);
        return this;
    }

    /// <summary>Adds a string to the hash and returns this instance.</summary>
    public Fingerprint Add(string text)
    {
        Add(text.Length);
        foreach (var character in text)
        {
            Add(character);
        }

        return this;
    }
}
