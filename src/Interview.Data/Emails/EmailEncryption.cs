using System.Security.Cryptography;
using System.Text.Json;
using Microsoft.AspNetCore.DataProtection;

namespace Interview.Data.Emails;

/// <summary>Encrypts what the database keeps for emails: their links can open an account or a test.</summary>
public sealed class EmailEncryption(IDataProtectionProvider protection)
{
    private readonly IDataProtector _protector = protection.CreateProtector("emails");

    /// <summary>Encrypts a value. Don't call it in a transaction: it may have to write a new key first.</summary>
    internal byte[] Protect<T>(T value) => _protector.Protect(JsonSerializer.SerializeToUtf8Bytes(value));

    /// <summary>Decrypts a value. Returns null if there is none, or if the encryption key is gone.</summary>
    internal T? Unprotect<T>(byte[]? encrypted)
        where T : class
    {
        try
        {
            return encrypted is null ? null : JsonSerializer.Deserialize<T>(_protector.Unprotect(encrypted));
        }
        catch (CryptographicException)
        {
            return null;
        }
    }
}
