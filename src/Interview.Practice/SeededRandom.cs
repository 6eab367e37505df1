namespace Interview.Practice;

/// <summary>Generates pseudorandom numbers that are the same for a seed on every machine.</summary>
internal static class SeededRandom
{
    /// <summary>64 bits that look random: every bit of the seed and of the number changes about half of them.</summary>
    /// <remarks>Uses the MurmurHash3 finalizer (A. Appleby), which is a bijection.</remarks>
    public static ulong Bits(ulong seed, ulong number) => Scatter(Scatter(seed) ^ number);

    /// <summary>Returns a nonnegative pseudorandom integer less than the count.</summary>
    /// <remarks>The high 64 bits of the product scale the random bits to the range.</remarks>
    public static int Below(int count, ulong seed, ulong number) =>
        (int)Math.BigMul(Bits(seed, number), (ulong)count, out _);

    private static ulong Scatter(ulong value)
    {
        value = (value ^ (value >> 33)) * 0xFF51AFD7ED558CCD;
        value = (value ^ (value >> 33)) * 0xC4CEB9FE1A85EC53;
        return value ^ (value >> 33);
    }
}
