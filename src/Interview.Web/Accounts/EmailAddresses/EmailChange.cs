using Interview.Data.Accounts;
using Interview.Web.Accounts.Access;
using Interview.Web.Accounts.Emails;
using Interview.Web.Accounts.SigningIn;
using Interview.Web.Shared.Visitors;
using Microsoft.AspNetCore.Identity;

namespace Interview.Web.Accounts.EmailAddresses;

/// <summary>Sets an account's email address once the owner has confirmed it.</summary>
internal sealed class EmailChange(
    UserManager<Account> accounts,
    AccountSignIn signIn,
    AccountEmails mails,
    CookieValidator cookieValidator,
    SignUpRule signUp,
    CompanySignInRule company,
    IHttpContextAccessor context)
{
    private static readonly Refusal UnusableLink =
        new Refusal.Invalid("This link has expired or was already used, or the address belongs to another account.");

    /// <summary>
    /// Why an account can't use an email address, or null if it can. It can always confirm its current one.
    /// </summary>
    public Refusal? Validate(Account account, string? email)
    {
        if (string.Equals(email, account.Email, StringComparison.OrdinalIgnoreCase))
        {
            return null;
        }

        if (company.IsOn && account.Email is not null)
        {
            return new Refusal.Invalid(
                "Your email address comes from your company account. Change it there, then sign in again.");
        }

        return !signUp.Allows(email) && signUp.DomainHint is { } hint ? new Refusal.Invalid(hint) : null;
    }

    /// <summary>Emails the new address, whether or not another account uses it.</summary>
    public async Task SendConfirmation(Account account, string email)
    {
        var token = Uri.EscapeDataString(await accounts.GenerateChangeEmailTokenAsync(account, email));
        var page = $"/account/confirm?account={account.Id}&email={Uri.EscapeDataString(email)}&token={token}";
        await mails.SendConfirmationLink(account.Id, email, page);
    }

    /// <summary>Changes the email address, unless the link has expired or the address is taken.</summary>
    public async Task<Result<Done>> Confirm(string? id, string? email, string? token)
    {
        var account = await accounts.FindByIdAsync(id ?? "");
        if (account is null || Validate(account, email) is not null)
        {
            return UnusableLink;
        }

        var previousEmail = account.Email;
        var result = await accounts.ChangeEmailAsync(account, email ?? "", token ?? "");
        if (!result.Succeeded)
        {
            return UnusableLink;
        }

        if (previousEmail is not null && previousEmail != email)
        {
            await mails.SendEmailChanged(account.Id, previousEmail);
        }

        // The change ended all of the account's sign-ins. Keep the current browser signed in.
        cookieValidator.Invalidate(account.Id);
        if (context.HttpContext!.User.GetVisitorId() == account.Id)
        {
            await signIn.SignInAsync(account, isPersistent: true);
        }

        return new Done();
    }
}
