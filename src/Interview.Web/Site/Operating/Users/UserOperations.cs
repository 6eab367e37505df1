using Interview.Data.Accounts;
using Interview.Web.Accounts.Logging;
using Interview.Web.Accounts.Passwords;
using Interview.Web.Accounts.SigningIn;

namespace Interview.Web.Site.Operating.Users;

/// <summary>The account operations shared by the operators' pages and the command line.</summary>
public sealed class UserOperations(
    UserActions actions, PasswordReset reset, CookieValidator cookies, ILogger<UserOperations> log)
{
    /// <summary>Creates an account.</summary>
    /// <param name="email">Its address.</param>
    /// <param name="by">The operator; null for a command.</param>
    /// <returns>The URL for choosing a password, or null if the email address already has an account.</returns>
    public async Task<string?> Add(string email, Guid? by)
    {
        if (await actions.Add(email, by) is not { } account)
        {
            return null;
        }

        log.UserManaged(FormatActor(by), UserAction.Add, account);
        return await reset.CreateResetUrl(email);
    }

    /// <inheritdoc cref="UserActions.Perform"/>
    /// <remarks>Ending a sign-in takes effect immediately on this node, and within a minute on others.</remarks>
    internal async Task<AccountOutcome> Apply(UserAction action, Guid account, Guid? by)
    {
        var outcome = await actions.Perform(action, account, by);
        if (outcome != AccountOutcome.Succeeded)
        {
            return outcome;
        }

        cookies.Invalidate(account);
        if (action == UserAction.SignOut && by is { } endedBy)
        {
            log.SessionsEnded(endedBy, account);
        }
        else
        {
            log.UserManaged(FormatActor(by), action, account);
        }

        return outcome;
    }

    private static string FormatActor(Guid? by) => by?.ToString() ?? "command";
}
