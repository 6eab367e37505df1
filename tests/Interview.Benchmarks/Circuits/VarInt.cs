namespace Interview.Benchmarks.Circuits;

/// <summary>Lengths in groups of 7 bits, the lowest first; the top bit of a byte says that another follows.</summary>
internal static class VarInt
{
    private const int MaxBytes = 5;

    /// <summary>Reads a length.</summary>
    /// <param name="bytes">Begins with the length.</param>
    /// <param name="used">The number of bytes read, or 0 if the value is incomplete.</param>
    public static int Read(ReadOnlySpan<byte> bytes, out int used)
    {
        var value = 0;
        for (used = 0; used < Math.Min(bytes.Length, MaxBytes);)
        {
            var group = bytes[used];
            value |= (group & 0x7F) << (7 * used++);
            if (group < 0x80)
            {
                return value;
            }
        }

        used = 0;
        return 0;
    }

    /// <summary>Writes a length.</summary>
    public static byte[] Write(int value)
    {
        var bytes = new List<byte>(MaxBytes);
        for (; value >= 0x80; value >>= 7)
        {
            bytes.Add((byte)(value | 0x80));
        }

        return [.. bytes, (byte)value];
    }
}
