using System.Text;

namespace Interview.Simulation.Formulas.Hashing;

/// <summary>Maps keys to a fixed number of hash slots, as Redis Cluster does.</summary>
/// <remarks>
/// Redis Cluster specification, "Key distribution model" and "Hash tags": the slot of a key never changes; slots move
/// between nodes.
/// </remarks>
public static class HashSlot
{
    /// <summary>The number of hash slots.</summary>
    public const int Count = 16_384;

    /// <summary>Returns a key's slot, from 0 to 16,383.</summary>
    /// <param name="key">The key; keys with the same hash tag share a slot.</param>
    internal static int Of(string key) => Crc16(Encoding.UTF8.GetBytes(Hashed(key))) % Count;

    /// <summary>
    /// Returns the part of a key that is hashed: the text between the first <c>{</c> and the next <c>}</c> if it isn't
    /// empty; otherwise the whole key.
    /// </summary>
    internal static string Hashed(string key)
    {
        var open = key.IndexOf('{', StringComparison.Ordinal);
        if (open < 0)
        {
            return key;
        }

        var close = key.IndexOf('}', open);
        return close > open + 1 ? key[(open + 1)..close] : key;
    }

    /// <summary>Computes CRC-16/XMODEM: polynomial 0x1021, initial value 0, no reflection, no final XOR.</summary>
    internal static ushort Crc16(ReadOnlySpan<byte> bytes)
    {
        const int Polynomial = 0x1021;
        var remainder = 0;
        foreach (var nextByte in bytes)
        {
            remainder ^= nextByte << 8;
            for (var bit = 0; bit < 8; bit++)
            {
                var isTopBitSet = (remainder & 0x8000) != 0;
                remainder <<= 1;
                if (isTopBitSet)
                {
                    remainder ^= Polynomial;
                }
            }

            remainder &= 0xFFFF;
        }

        return (ushort)remainder;
    }
}
