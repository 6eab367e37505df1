using System.Security.Claims;
using Interview.Data.Accounts;
using Interview.Web.Accounts.SigningIn;
using Interview.Web.Shared.Configuration;
using Microsoft.AspNetCore.Identity;

namespace Interview.Web.Accounts.SecondFactors;

/// <summary>
/// The <c>Site:RequireSecondFactor</c> rule. An authenticator app is a second factor, and a passkey counts as both.
/// External providers are trusted to enforce their own policy.
/// </summary>
/// <param name="IsOn">Whether a second factor is required.</param>
public sealed record SecondFactorRule(bool IsOn)
{
    /// <summary>Reads the setting.</summary>
    internal static SecondFactorRule Read(IConfiguration configuration) =>
        new(configuration.IsEnabled("Site:RequireSecondFactor"));

    /// <summary>Determines whether a cookie satisfies the rule. A visitor's cookie always does.</summary>
    internal bool Accepts(ClaimsPrincipal user) => !IsOn || user.GetSignInId() is null || user.HasBothFactors();

    /// <summary>Whether an account has only one second factor left, and password sign-in requires it.</summary>
    internal async Task<bool> IsLastFactorRequired(Account account, UserManager<Account> accounts)
    {
        var passkeys = await accounts.GetPasskeysAsync(account);
        var factorCount = account.TwoFactorEnabled ? passkeys.Count + 1 : passkeys.Count;
        return IsOn && account.PasswordHash is not null && factorCount == 1;
    }
}
