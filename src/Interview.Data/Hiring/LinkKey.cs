using System.Buffers.Text;
using System.Security.Cryptography;
using System.Text;

namespace Interview.Data.Hiring;

/// <summary>Generates and hashes the secret keys in links.</summary>
/// <remarks>A live interview's key is stored in plaintext, so that interviewers can see the link again.</remarks>
internal static class LinkKey
{
    private const int Bytes = 32;

    /// <summary>Generates 256 random bits, encoded as 43 characters.</summary>
    public static string Generate() => Base64Url.EncodeToString(RandomNumberGenerator.GetBytes(Bytes));

    /// <summary>Returns a key's SHA-256 as lowercase hex. A key is too long to guess, so it needs no salt.</summary>
    public static string Hash(string key) => Convert.ToHexStringLower(SHA256.HashData(Encoding.UTF8.GetBytes(key)));
}
