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
    /// <returns>The URL for choosing a password.</returns>
    public async Task<Result<string>> Add(string email, Guid? by)
    {
        var result = await actions.Add(email, by);
        if (result is not Guid account)
        {
            return result.Refusal!;
        }

        log.UserManaged(FormatActor(by), UserAction.Add, account);
        return await reset.CreateResetUrl(email) is { } url ? url : new Refusal.NotFound();
    }

    /// <inheritdoc cref="UserActions.Perform"/>
    /// <remarks>Ending a sign-in takes effect immediately on this node, and within a minute on others.</remarks>
    internal async Task<Result<Done>> Apply(UserAction action, Guid account, Guid? by)
    {
        var result = await actions.Perform(action, account, by);
        if (result is not Done)
        {
            return result;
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

        return result;
    }

    private static string FormatActor(Guid? by) => by?.ToString() ?? "command";
}
