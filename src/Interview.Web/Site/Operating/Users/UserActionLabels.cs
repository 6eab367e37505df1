using Interview.Data.Accounts;

namespace Interview.Web.Site.Operating.Users;

/// <summary>Describes actions taken on an account.</summary>
internal static class UserActionLabels
{
    /// <summary>The text for the account's log.</summary>
    public static string DescribeAction(UserAct act) => act switch
    {
        UserAct.Add => "Added",
        UserAct.ConfirmEmail => "Email address confirmed",
        UserAct.MakeOperator => "Made an operator",
        UserAct.RemoveOperator => "Removed as an operator",
        UserAct.Block => "Blocked",
        UserAct.Unblock => "Unblocked",
        UserAct.SignOut => "Signed out everywhere",
        UserAct.Export => "Data exported",
        UserAct.Delete => "Deleted",
        UserAct.ResetPassword => "Password reset link created",
        UserAct.ResetSecondFactor => "Second factor removed",
        _ => "Merged with another account",
    };

    /// <summary>Describes who performed an action on an account.</summary>
    public static string DescribeActor(UserActEntry entry)
    {
        if (entry.Act == UserAct.Merge)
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
    public static string DescribeOutcome(UserAct act, string name) => act switch
    {
        UserAct.MakeOperator => $"{name} is an operator now.",
        UserAct.RemoveOperator => $"{name} is no longer an operator.",
        UserAct.Block => $"{name} is blocked, and will be signed out everywhere within a minute.",
        UserAct.Unblock => $"{name} can sign in again.",
        UserAct.SignOut => $"{name} will be signed out everywhere within a minute.",
        UserAct.ResetSecondFactor =>
            $"{name} no longer has a second factor, and will be signed out everywhere within a minute.",
        UserAct.Delete => $"{name} is deleted, with all of their data.",
        _ => $"{DescribeAction(act)}.",
    };
}
