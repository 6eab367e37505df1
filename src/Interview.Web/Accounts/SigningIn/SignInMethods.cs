using Interview.Data.Accounts;
using Microsoft.AspNetCore.Identity;

namespace Interview.Web.Accounts.SigningIn;

/// <summary>Keeps people from locking themselves out.</summary>
internal static class SignInMethods
{
    /// <summary>Determines whether the user could still sign in after removing one passkey or provider.</summary>
    public static async Task<bool> HasOtherSignInMethod(this UserManager<Account> accounts, Account account)
    {
        var passkeys = await accounts.GetPasskeysAsync(account);
        var providers = await accounts.GetLoginsAsync(account);
        return account.PasswordHash is not null || passkeys.Count + providers.Count > 1;
    }
}
