using Interview.Data.Accounts;

namespace Interview.Web.Site.Operating.Users;

/// <summary>Describes actions taken on an account.</summary>
internal static class UserActionLabels
{
    /// <summary>The text for the account's log.</summary>
    public static string DescribeAction(UserAction action) => action switch
    {
        UserAction.Add => "Added",
        UserAction.ConfirmEmail => "Email address confirmed",
        UserAction.MakeOperator => "Made an operator",
        UserAction.RemoveOperator => "Removed as an operator",
        UserAction.Block => "Blocked",
        UserAction.Unblock => "Unblocked",
        UserAction.SignOut => "Signed out everywhere",
        UserAction.Export => "Data exported",
        UserAction.Delete => "Deleted",
        UserAction.ResetPassword => "Password reset link created",
        UserAction.ResetSecondFactor => "Second factor removed",
        _ => "Merged with another account",
    };

    /// <summary>Describes who performed an action on an account.</summary>
    public static string DescribeActor(UserActionEntry entry)
    {
        if (entry.Action == UserAction.Merge)
        {
            return "its owner";
        }

        if (entry.By is { } by)
        {
            return entry.ByEmail ?? $"account {by}";
        }

        return "a command on the server";
    }

    /// <summary>The confirmation for the operator who just took the action.</summary>
    public static string DescribeOutcome(UserAction action, string name) => action switch
    {
        UserAction.MakeOperator => $"{name} is an operator now.",
        UserAction.RemoveOperator => $"{name} is no longer an operator.",
        UserAction.Block => $"{name} is blocked, and will be signed out everywhere within a minute.",
        UserAction.Unblock => $"{name} can sign in again.",
        UserAction.SignOut => $"{name} will be signed out everywhere within a minute.",
        UserAction.ResetSecondFactor =>
            $"{name} no longer has a second factor, and will be signed out everywhere within a minute.",
        UserAction.Delete => $"{name} is deleted, with all of their data.",
        _ => $"{DescribeAction(action)}.",
    };
}
