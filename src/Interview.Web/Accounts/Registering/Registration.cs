using System.Security.Cryptography;
using Interview.Data.Accounts;
using Interview.Data.Visitors;
using Interview.Web.Accounts.Access;
using Interview.Web.Accounts.Emails;
using Interview.Web.Accounts.Forms;
using Interview.Web.Accounts.SigningIn;
using Interview.Web.Shared.Visitors;
using Microsoft.AspNetCore.DataProtection;
using Microsoft.AspNetCore.Identity;

namespace Interview.Web.Accounts.Registering;

/// <summary>
/// Creates accounts. If email is configured, users choose a password through an emailed link, which proves that they
/// own the address and doesn't reveal who has an account.
/// </summary>
internal sealed class Registration(
    UserManager<Account> accounts,
    AccountSignIn signIn,
    VisitorAccounts visitors,
    AccountEmails mails,
    SignUpRule signUp,
    IDataProtectionProvider protection,
    IHttpContextAccessor context)
{
    /// <summary>The refusal for a user whom <c>Site:SignUp</c> doesn't allow to register.</summary>
    public static readonly Refusal Refused =
        new Refusal.Invalid("You can't create an account this way. Ask the people who run this site.");

    private static readonly TimeSpan LinkLifetime = TimeSpan.FromDays(1);

    private readonly ITimeLimitedDataProtector _links =
        protection.CreateProtector("registration").ToTimeLimitedDataProtector();

    /// <summary>Emails an address, whether or not it has an account.</summary>
    /// <param name="next">The local return URL.</param>
    public async Task SendEmail(string email, string next)
    {
        var returnUrl = Uri.EscapeDataString(next);
        var link = $"/account/register/finish?link={_links.Protect(email, LinkLifetime)}&returnUrl={returnUrl}";
        if (await accounts.FindByEmailAsync(email) is { } account)
        {
            await mails.SendAlreadyRegistered(account.Id, email);
        }
        else
        {
            await mails.SendRegistrationLink(email, link, LinkLifetime);
        }
    }

    /// <summary>The email address that a link was sent to, or null if the link is expired or invalid.</summary>
    public string? ReadEmail(string? link)
    {
        try
        {
            return link is null ? null : _links.Unprotect(link);
        }
        catch (CryptographicException)
        {
            return null;
        }
    }

    /// <summary>Whether an address has an account already.</summary>
    public async Task<bool> IsTaken(string email) => await accounts.FindByEmailAsync(email) is not null;

    /// <summary>
    /// Creates an account that keeps the visitor's data, and signs in. A second factor may still be required.
    /// </summary>
    public async Task<Result<Done>> Create(string email, string password, bool isConfirmed)
    {
        if (!signUp.AllowsPasswords || !signUp.Allows(email))
        {
            return Refused; // the link may be older than the setting
        }

        var account = new Account { Id = await GetOrCreateVisitor(), Email = email, EmailConfirmed = isConfirmed };
        var result = await accounts.CreateAsync(account, password);
        if (result.Succeeded)
        {
            await signIn.SignInNewAccount(account);
        }

        return result.ToResult();
    }

    /// <summary>The current visitor, or a new one if there is none or the user already has an account.</summary>
    public async Task<Guid> GetOrCreateVisitor()
    {
        var user = context.HttpContext!.User;
        if (user.GetSignInId() is null && user.GetVisitorId() is { } visitor && await visitors.Exists(visitor))
        {
            return visitor;
        }

        return await visitors.Create();
    }
}
