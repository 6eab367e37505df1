using Interview.Data.Accounts;
using Interview.Web.Accounts.Logging;
using Microsoft.AspNetCore.Components;
using Microsoft.AspNetCore.Identity;

namespace Interview.Web.Accounts.Passwords;

/// <summary>The page where a signed-in user changes their password.</summary>
public sealed partial class PasswordPage
{
    [SupplyParameterFromForm(Name = "current")] public string? Current { get; set; }
    [SupplyParameterFromForm(Name = "password")] public string? Password { get; set; }

    private Account? _account;

    protected override async Task OnInitializedAsync() => _account = await Accounts.GetUserAsync(Context.User);

    private async Task Submit()
    {
        var account = _account!;
        if (account.PasswordHash is not null && !await VerifyCurrentPassword(account))
        {
            return;
        }

        var result = await ChangePassword(account);
        if (CheckResult(result))
        {
            await SignIn.SignInAsync(account, isPersistent: true);
            RedirectTo("/account");
        }
    }

    private async Task<IdentityResult> ChangePassword(Account account) => await Accounts.ResetPasswordAsync(
        account, await Accounts.GeneratePasswordResetTokenAsync(account), Password ?? "");

    private async Task<bool> VerifyCurrentPassword(Account account)
    {
        if (!TryCountAttempt(account.Id.ToString()))
        {
            return false;
        }

        if (!await Accounts.CheckPasswordAsync(account, Current ?? ""))
        {
            Logger.SignInFailed(account.Id, "password");
            Problem = "Your current password is wrong. After ten failed attempts, wait 15 minutes.";
            return false;
        }

        RefundAttempt();
        return true;
    }
}
