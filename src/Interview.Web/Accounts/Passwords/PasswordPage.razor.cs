using Interview.Data.Accounts;
using Interview.Web.Accounts.Forms;
using Interview.Web.Accounts.Logging;
using Interview.Web.Shared.Forms;
using Microsoft.AspNetCore.Components;

namespace Interview.Web.Accounts.Passwords;

/// <summary>The page where a signed-in user changes their password.</summary>
public sealed partial class PasswordPage
{
    [SupplyParameterFromForm(Name = "current")] public string? Current { get; set; }
    [SupplyParameterFromForm(Name = "password")] public string? Password { get; set; }

    private Account? _account;

    protected override async Task OnInitializedAsync() => _account = await Accounts.GetUserAsync(Context.User);

    private async Task<Result<NextPage>> Submit()
    {
        var account = _account!;
        if (account.PasswordHash is not null && await CheckCurrentPassword(account) is { } refusal)
        {
            return refusal;
        }

        var token = await Accounts.GeneratePasswordResetTokenAsync(account);
        var result = await Accounts.ResetPasswordAsync(account, token, Password ?? "");
        if (result.Succeeded)
        {
            await SignIn.SignInAsync(account, isPersistent: true);
        }

        return result.ToResult().ThenShow("/account", "Your password is saved.");
    }

    private async Task<Refusal?> CheckCurrentPassword(Account account)
    {
        if (CountAttempt(account.Id.ToString()) is { } tooMany)
        {
            return tooMany;
        }

        if (!await Accounts.CheckPasswordAsync(account, Current ?? ""))
        {
            Logger.SignInFailed(account.Id, "password");
            return new Refusal.Invalid("Your current password is wrong. After ten failed attempts, wait 15 minutes.");
        }

        RefundAttempt();
        return null;
    }
}
