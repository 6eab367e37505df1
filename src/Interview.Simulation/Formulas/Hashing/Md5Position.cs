using System.Buffers.Binary;
using System.Diagnostics.CodeAnalysis;
using System.Security.Cryptography;
using System.Text;

namespace Interview.Simulation.Formulas.Hashing;

/// <summary>Maps strings to 128-bit ring positions using MD5.</summary>
/// <remarks>R. Rivest, RFC 1321. MD5 is used only for even distribution, not for security.</remarks>
public static class Md5Position
{
    /// <summary>Returns the MD5 hash of a string's UTF-8 bytes as a big-endian integer.</summary>
    [SuppressMessage("Security", "CA5351", Justification = "MD5 spreads keys; it protects nothing.")]
    public static UInt128 Of(string text)
    {
        Span<byte> digest = stackalloc byte[MD5.HashSizeInBytes];
        MD5.HashData(Encoding.UTF8.GetBytes(text), digest);
        return BinaryPrimitives.ReadUInt128BigEndian(digest);
    }
}
