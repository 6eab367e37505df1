using System.Security.Cryptography;
using Interview.Data.Accounts;
using Interview.Web.Accounts.SecondFactors;
using Interview.Web.Accounts.SigningIn;
using Microsoft.AspNetCore.DataProtection;
using Microsoft.AspNetCore.Identity;

namespace Interview.Web.Accounts.Authenticators;

/// <summary>
/// Manages two-factor authentication with an authenticator app. Each change signs out all other browsers.
/// </summary>
internal sealed class Authenticator(
    UserManager<Account> accounts,
    IUserStore<Account> store,
    AccountSignIn signIn,
    TotpTokenProvider codes,
    SecondFactorRule rule,
    IDataProtectionProvider protection)
{
    private const int RecoveryCodeCount = 10;

    private readonly IDataProtector _protector = protection.CreateProtector("Interview.AuthenticatorKey");

    /// <summary>
    /// Creates an authenticator key. It's saved to the account only after a code proves that the app has it; until
    /// then, the previous app still works.
    /// </summary>
    public AuthenticatorKey CreateKey(Account account) => BuildKey(account, accounts.GenerateNewAuthenticatorKey());

    /// <summary>The key in a form posted by this account, or null if there is none.</summary>
    public AuthenticatorKey? ReadPendingKey(Account account, string? offer)
    {
        if (offer is null)
        {
            return null;
        }

        try
        {
            var parts = _protector.Unprotect(offer).Split(' ');
            if (parts is not [var owner, var secret] || owner != account.Id.ToString())
            {
                return null;
            }

            return BuildKey(account, secret);
        }
        catch (CryptographicException)
        {
            // The value is forged, or was protected with keys that no longer exist.
            return null;
        }
    }

    /// <summary>Enables two-factor authentication with this key if the code is valid.</summary>
    /// <returns>The recovery codes.</returns>
    public async Task<Result<string[]>> Enable(Account account, AuthenticatorKey key, string code)
    {
        if (!codes.IsValid(key.Secret, TwoFactorCode.Normalize(code)))
        {
            return new Refusal.Invalid("This code is wrong. Enter the one that the app shows now.");
        }

        await ((IUserAuthenticatorKeyStore<Account>)store).SetAuthenticatorKeyAsync(account, key.Secret, default);
        await accounts.SetTwoFactorEnabledAsync(account, true);
        return await GenerateRecoveryCodes(account);
    }

    /// <summary>Generates new codes to use if the app is lost, and invalidates the old ones.</summary>
    public async Task<string[]> GenerateRecoveryCodes(Account account)
    {
        var recovery = await accounts.GenerateNewTwoFactorRecoveryCodesAsync(account, RecoveryCodeCount);
        await signIn.SignInWithBothFactors(account);
        return [.. recovery!];
    }

    /// <summary>Goes back to password-only sign-in, unless the account requires this second factor.</summary>
    public async Task<Result<Done>> Disable(Account account)
    {
        if (await rule.IsLastFactorRequired(account, accounts))
        {
            return new Refusal.Invalid(
                "This site requires a second factor. Add a passkey before you turn the app off.");
        }

        await accounts.SetTwoFactorEnabledAsync(account, false);
        await accounts.ResetAuthenticatorKeyAsync(account);
        await signIn.SignInAsync(account, isPersistent: true);
        return new Done();
    }

    private AuthenticatorKey BuildKey(Account account, string secret) =>
        new(secret, account.Email ?? "you", _protector.Protect($"{account.Id} {secret}"));
}
