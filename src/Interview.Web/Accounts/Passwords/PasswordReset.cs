using Interview.Data.Accounts;
using Interview.Web.Accounts.Emails;
using Interview.Web.Accounts.Forms;
using Interview.Web.Accounts.SigningIn;
using Microsoft.AspNetCore.Identity;

namespace Interview.Web.Accounts.Passwords;

/// <summary>Lets the owner of a confirmed address choose a new password.</summary>
public sealed class PasswordReset(
    UserManager<Account> accounts, AccountEmails mails, CookieValidator cookieValidator)
{
    private static readonly Refusal LinkExpired =
        new Refusal.Invalid("This link has expired or was already used. Get a new one.");

    /// <summary>Emails an address if it belongs to an account.</summary>
    internal async Task SendResetLink(string email)
    {
        if (await accounts.FindByEmailAsync(email) is { EmailConfirmed: true, BlockedAt: null } account)
        {
            await mails.SendPasswordReset(account.Id, email, await CreateResetUrl(account));
        }
        else
        {
            await mails.SimulateSend();
        }
    }

    /// <summary>The URL at which an account's owner sets a new password, or null if there's no such account.</summary>
    /// <remarks>The URL grants access to the account, so only operators may see it.</remarks>
    internal async Task<string?> CreateResetUrl(string email)
    {
        if (await accounts.FindByEmailAsync(email) is not { } account)
        {
            return null;
        }

        return await CreateResetUrl(account);
    }

    /// <summary>Sets the new password, ends every sign-in, and clears any lockout.</summary>
    internal async Task<Result<Done>> SetPassword(string? id, string? token, string password)
    {
        if (await accounts.FindByIdAsync(id ?? "") is not { } account)
        {
            return LinkExpired;
        }

        var result = await accounts.ResetPasswordAsync(account, token ?? "", password);
        if (result.Errors.Any(error => error.Code == nameof(IdentityErrorDescriber.InvalidToken)))
        {
            return LinkExpired;
        }

        cookieValidator.Invalidate(account.Id);
        if (!result.Succeeded)
        {
            return result.ToResult();
        }

        return (await accounts.SetLockoutEndDateAsync(account, null)).ToResult();
    }

    /// <summary>The URL at which an account's owner sets a new password.</summary>
    internal async Task<string> CreateResetUrl(Account account)
    {
        var token = Uri.EscapeDataString(await accounts.GeneratePasswordResetTokenAsync(account));
        return $"/account/reset?account={account.Id}&token={token}";
    }
}
