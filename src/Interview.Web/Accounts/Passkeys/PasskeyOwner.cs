using System.Buffers.Text;
using System.Text;
using System.Text.Json;
using System.Text.Json.Nodes;
using Interview.Data.Accounts;
using Microsoft.AspNetCore.Identity;

namespace Interview.Web.Accounts.Passkeys;

/// <summary>Resolves a passkey's owner. A passkey still names its original account after a merge.</summary>
internal static class PasskeyOwner
{
    private const string Handle = "userHandle";

    /// <summary>
    /// Rewrites a browser's response to name the account that now owns its passkey. The name is only used for the
    /// lookup: it isn't signed, and the signature is still verified against the stored key.
    /// </summary>
    public static async Task<string> WithCurrentOwner(string credential, UserManager<Account> accounts)
    {
        try
        {
            if (JsonNode.Parse(credential) is not JsonObject answer || answer["response"] is not JsonObject response)
            {
                return credential;
            }

            var id = answer["id"]?.ToString();
            if (id is null || !Base64Url.IsValid(id))
            {
                return credential;
            }

            var owner = await accounts.FindByPasskeyIdAsync(Base64Url.DecodeFromChars(id));
            if (owner is null)
            {
                return credential;
            }

            response[Handle] = Base64Url.EncodeToString(Encoding.UTF8.GetBytes(owner.Id.ToString()));
            return answer.ToJsonString();
        }
        catch (Exception fault) when (fault is JsonException or ArgumentException)
        {
            // Pass the malformed credential on, so that Identity rejects it.
            return credential;
        }
    }
}
