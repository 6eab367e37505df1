using System.Security.Cryptography;
using System.Text.Encodings.Web;
using System.Text.Json;
using Microsoft.AspNetCore.DataProtection;

namespace Interview.Web.Library.Answering;

/// <summary>Turns an <see cref="AnswerReceipt"/> into a token that a page can send back, but can't change.</summary>
internal sealed class AnswerReceiptProtector(IDataProtectionProvider protection)
{
    /// <summary>Escapes would double the size of an answer in Chinese.</summary>
    private static readonly JsonSerializerOptions Json =
        new() { Encoder = JavaScriptEncoder.UnsafeRelaxedJsonEscaping };

    private readonly IDataProtector _protector = protection.CreateProtector("Interview.AnswerReceipt");

    public string Protect(AnswerReceipt receipt) => _protector.Protect(JsonSerializer.Serialize(receipt, Json));

    /// <summary>Returns null unless this site issued the token to this learner.</summary>
    public AnswerReceipt? Unprotect(string? token, Guid? learner)
    {
        try
        {
            var receipt = JsonSerializer.Deserialize<AnswerReceipt>(_protector.Unprotect(token ?? ""), Json)!;
            return receipt.Learner == learner ? receipt : null;
        }
        catch (CryptographicException)
        {
            return null;
        }
    }
}
