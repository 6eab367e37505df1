using System.Buffers.Binary;
using System.Diagnostics.CodeAnalysis;
using System.Globalization;
using System.Security.Cryptography;

namespace Interview.EndToEnd.Tests.Accounts;

/// <summary>The app on a user's phone that shows one-time codes.</summary>
internal static class AuthenticatorApp
{
    /// <summary>Returns the current code: RFC 6238 with SHA-1, 30 seconds, and 6 digits.</summary>
    [SuppressMessage("Security", "CA5350", Justification = "The standard wants SHA-1, and apps know nothing else.")]
    public static string CodeOf(string key)
    {
        const string Base32 = "ABCDEFGHIJKLMNOPQRSTUVWXYZ234567";
        var bits = string.Concat(key.Where(char.IsAsciiLetterOrDigit).Select(letter =>
            Base32.IndexOf(letter, StringComparison.Ordinal).ToString("b5", CultureInfo.InvariantCulture)));
        var secret = bits.Chunk(8).Where(octet => octet.Length == 8)
            .Select(octet => Convert.ToByte(new string(octet), 2)).ToArray();
        Span<byte> step = stackalloc byte[8];
        BinaryPrimitives.WriteInt64BigEndian(step, DateTimeOffset.UtcNow.ToUnixTimeSeconds() / 30);
        var hash = HMACSHA1.HashData(secret, step);
        var number = BinaryPrimitives.ReadInt32BigEndian(hash.AsSpan(hash[^1] & 15)) & int.MaxValue;
        return (number % 1_000_000).ToString("D6", CultureInfo.InvariantCulture);
    }
}
