using System.Security.Cryptography;
using System.Text;

namespace Interview.Data.Hiring.Api;

/// <summary>Encrypts text so that it can be read only with a secret.</summary>
internal static class TextEncryption
{
    private const int NonceBytes = 12;
    private const int TagBytes = 16;
    private const int KeyBytes = 32;

    /// <summary>Encrypts with AES-GCM and returns the nonce, the tag, and the ciphertext.</summary>
    /// <param name="secret">Random, and too long to be guessed.</param>
    public static byte[] Encrypt(string text, string secret)
    {
        var plain = Encoding.UTF8.GetBytes(text);
        var encrypted = new byte[NonceBytes + TagBytes + plain.Length];
        var nonce = encrypted.AsSpan(0, NonceBytes);
        RandomNumberGenerator.Fill(nonce);
        using var cipher = new AesGcm(DeriveKey(secret), TagBytes);
        cipher.Encrypt(nonce, plain, encrypted.AsSpan(NonceBytes + TagBytes), encrypted.AsSpan(NonceBytes, TagBytes));
        return encrypted;
    }

    /// <summary>Returns the original text.</summary>
    /// <exception cref="AuthenticationTagMismatchException">The secret is wrong.</exception>
    public static string Decrypt(ReadOnlySpan<byte> encrypted, string secret)
    {
        var plain = new byte[encrypted.Length - NonceBytes - TagBytes];
        using var cipher = new AesGcm(DeriveKey(secret), TagBytes);
        cipher.Decrypt(
            encrypted[..NonceBytes],
            encrypted[(NonceBytes + TagBytes)..],
            encrypted.Slice(NonceBytes, TagBytes),
            plain);
        return Encoding.UTF8.GetString(plain);
    }

    private static byte[] DeriveKey(string secret) =>
        HKDF.DeriveKey(HashAlgorithmName.SHA256, Encoding.UTF8.GetBytes(secret), KeyBytes, info: "answer"u8.ToArray());
}
