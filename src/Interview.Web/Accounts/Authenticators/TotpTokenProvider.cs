using Interview.Data.Accounts;
using Microsoft.AspNetCore.Identity;
using OtpNet;

namespace Interview.Web.Accounts.Authenticators;

/// <summary>Verifies authenticator app codes: six digits that change every 30 seconds (RFC 6238).</summary>
internal sealed class TotpTokenProvider(TimeProvider time) : AuthenticatorTokenProvider<Account>
{
    /// <summary>
    /// Allows time to type and send a code, as section 5.2 recommends. An early code becomes valid a moment later.
    /// </summary>
    private static readonly VerificationWindow Window = new(previous: 1, future: 0);

    /// <inheritdoc/>
    public override async Task<bool> ValidateAsync(
        string purpose, string token, UserManager<Account> manager, Account user) =>
        await manager.GetAuthenticatorKeyAsync(user) is { Length: > 0 } secret && IsValid(secret, token);

    /// <summary>Whether the code matches the secret in the current or previous time step.</summary>
    /// <param name="secret">The Base32 secret.</param>
    /// <param name="code">The code, as digits only.</param>
    public bool IsValid(string secret, string code) => new Totp(Base32Encoding.ToBytes(secret))
        .VerifyTotp(time.GetUtcNow().UtcDateTime, code, out _, Window);
}
