using Interview.Data.Accounts;
using Microsoft.AspNetCore.Identity;
using Microsoft.Extensions.Options;

namespace Interview.Web.Accounts.Logging;

/// <summary>Logs every change to an account's sign-in methods, whichever page made it.</summary>
internal sealed class LoggingUserManager(
    IUserStore<Account> store,
    IOptions<IdentityOptions> options,
    IPasswordHasher<Account> hasher,
    IEnumerable<IUserValidator<Account>> validators,
    IEnumerable<IPasswordValidator<Account>> passwordValidators,
    ILookupNormalizer normalizer,
    IdentityErrorDescriber errors,
    IServiceProvider services,
    ILogger<LoggingUserManager> log)
    : UserManager<Account>(
        store, options, hasher, validators, passwordValidators, normalizer, errors, services, log)
{
    private readonly ILogger _log = log;

    /// <inheritdoc/>
    public override Task<IdentityResult> CreateAsync(Account user) => Log(user, "created", base.CreateAsync(user));

    /// <inheritdoc/>
    public override Task<IdentityResult> ResetPasswordAsync(Account user, string token, string newPassword) =>
        Log(user, "new password", base.ResetPasswordAsync(user, token, newPassword));

    /// <inheritdoc/>
    public override Task<IdentityResult> ChangeEmailAsync(Account user, string newEmail, string token) =>
        Log(user, "new email address", base.ChangeEmailAsync(user, newEmail, token));

    /// <inheritdoc/>
    public override Task<IdentityResult> SetTwoFactorEnabledAsync(Account user, bool enabled) =>
        Log(user, enabled ? "second factor on" : "second factor off", base.SetTwoFactorEnabledAsync(user, enabled));

    /// <inheritdoc/>
    public override async Task<IEnumerable<string>?> GenerateNewTwoFactorRecoveryCodesAsync(Account user, int number)
    {
        var codes = await base.GenerateNewTwoFactorRecoveryCodesAsync(user, number);
        _log.AccountChanged(user.Id, "new recovery codes");
        return codes;
    }

    /// <inheritdoc/>
    /// <remarks>This also runs on each passkey sign-in, to update the signature counter.</remarks>
    public override async Task<IdentityResult> AddOrUpdatePasskeyAsync(Account user, UserPasskeyInfo passkey)
    {
        var isKnown = await GetPasskeyAsync(user, passkey.CredentialId) is not null;
        var saved = base.AddOrUpdatePasskeyAsync(user, passkey);
        if (isKnown)
        {
            return await saved;
        }

        return await Log(user, "passkey added", saved);
    }

    /// <inheritdoc/>
    public override Task<IdentityResult> RemovePasskeyAsync(Account user, byte[] credentialId) =>
        Log(user, "passkey removed", base.RemovePasskeyAsync(user, credentialId));

    /// <inheritdoc/>
    public override Task<IdentityResult> AddLoginAsync(Account user, UserLoginInfo login) =>
        Log(user, "provider connected", base.AddLoginAsync(user, login));

    /// <inheritdoc/>
    public override Task<IdentityResult> RemoveLoginAsync(Account user, string loginProvider, string providerKey) =>
        Log(user, "provider removed", base.RemoveLoginAsync(user, loginProvider, providerKey));

    private async Task<IdentityResult> Log(Account account, string change, Task<IdentityResult> saving)
    {
        var result = await saving;
        if (result.Succeeded)
        {
            _log.AccountChanged(account.Id, change);
        }

        return result;
    }
}
