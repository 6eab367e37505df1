using Interview.Data.Accounts;
using Interview.Web.Accounts.Access;
using Interview.Web.Accounts.Forms;
using Interview.Web.Accounts.Logging;
using Microsoft.AspNetCore.Identity;

namespace Interview.Web.Accounts.Providers;

/// <summary>
/// Gives an account the email address that its provider has verified. An existing address is replaced only if the site
/// requires company sign-in; on other sites, users choose their own.
/// </summary>
internal sealed partial class ProviderEmailSync(
    UserManager<Account> accounts, SignUpRule signUp, CompanySignInRule company, ILogger<ProviderEmailSync> log)
{
    /// <summary>Updates the address after a sign-in, if the login belongs to the account.</summary>
    public async Task Update(Account account, ExternalLoginInfo login)
    {
        var email = EmailAddress.Parse(login.Principal.FindVerifiedEmail());
        if (email is null || !ShouldUse(account, email))
        {
            return;
        }

        var loginOwner = await accounts.FindByLoginAsync(login.LoginProvider, login.ProviderKey);
        if (loginOwner?.Id != account.Id)
        {
            return;
        }

        var emailOwner = await accounts.FindByEmailAsync(email);
        if (emailOwner is null)
        {
            account.Email = email;
        }
        else if (emailOwner.Id != account.Id)
        {
            LogEmailTaken(account.Id, login.LoginProvider, emailOwner.Id);
            return;
        }

        account.EmailConfirmed = true;
        var result = await accounts.UpdateAsync(account);
        if (result.Succeeded)
        {
            log.AccountChanged(account.Id, "email address from provider");
        }
    }

    private bool ShouldUse(Account account, string email)
    {
        if (accounts.NormalizeEmail(email) == account.NormalizedEmail)
        {
            return !account.EmailConfirmed;
        }

        return signUp.Allows(email) && (account.Email is null || company.IsOn);
    }

    [LoggerMessage(
        LogLevel.Warning, "Account {Account} can't take its email address from {Provider}: account {Owner} has it.")]
    private partial void LogEmailTaken(Guid account, string provider, Guid owner);
}
