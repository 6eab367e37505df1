using Interview.Data.Accounts;

namespace Interview.Web.Accounts.Logging;

/// <summary>
/// Security log events for sign-ins, failed attempts, and account changes. They identify accounts by ID and never
/// include user input.
/// </summary>
internal static partial class AccountEvents
{
    [LoggerMessage(LogLevel.Information, "Account {Account} signed in: sign-in {SignIn}.")]
    public static partial void SignedIn(this ILogger log, Guid account, Guid signIn);

    [LoggerMessage(LogLevel.Information, "The provider didn't confirm account {Account}, so sign-in {SignIn} ended.")]
    public static partial void SignInNotRenewed(this ILogger log, Guid account, Guid signIn);

    /// <summary>Logs a failed sign-in.</summary>
    /// <param name="account">The account's ID, or null if there's no such account.</param>
    /// <param name="factor">The authentication factor that was invalid.</param>
    [LoggerMessage(LogLevel.Warning, "A sign-in failed: wrong {Factor} for account {Account}.")]
    public static partial void SignInFailed(this ILogger log, Guid? account, string factor);

    [LoggerMessage(LogLevel.Warning, "{Form} rejected an attempt: rate limit reached.")]
    public static partial void TooManyTries(this ILogger log, string form);

    [LoggerMessage(LogLevel.Information, "Account {Account} changed: {Change}.")]
    public static partial void AccountChanged(this ILogger log, Guid account, string change);

    [LoggerMessage(LogLevel.Warning, "Operator {EndedBy} ended all sessions of account {Account}.")]
    public static partial void SessionsEnded(this ILogger log, Guid endedBy, Guid account);

    [LoggerMessage(LogLevel.Warning, "Operator {By}: {Act} for account {Account}.")]
    public static partial void UserManaged(this ILogger log, string by, UserAction act, Guid account);

    [LoggerMessage(LogLevel.Warning, "Account {Account} tried to sign in, but is blocked.")]
    public static partial void SignInBlocked(this ILogger log, Guid account);

    [LoggerMessage(LogLevel.Information, "Account {Ended} was merged into account {Account}.")]
    public static partial void AccountsMerged(this ILogger log, Guid ended, Guid account);
}
