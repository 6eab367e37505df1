using Interview.Data.Hiring;

namespace Interview.Web.Hiring;

/// <summary>Display labels for roles.</summary>
internal static class TeamRoleLabels
{
    public static string GetLabel(TeamRole role) => role switch
    {
        TeamRole.Owner => "Owner",
        TeamRole.Curator => "Curator",
        TeamRole.Reviewer => "Reviewer",
        _ => "Viewer",
    };

    /// <summary>The role with its article, such as <c>an owner</c>.</summary>
    public static string FormatWithArticle(TeamRole role) =>
        $"{(role == TeamRole.Owner ? "an" : "a")} {GetLabel(role).ToLowerInvariant()}";

    /// <summary>Everything that a role allows, for someone who doesn't know the other roles.</summary>
    public static string DescribeAllRights(TeamRole role) => role switch
    {
        TeamRole.Owner => "write questions, invite and interview candidates, read reports, and manage the team",
        TeamRole.Curator => "write questions, invite and interview candidates, grade answers, and read reports",
        TeamRole.Reviewer => "read reports, approve questions, grade answers, and set up and run interviews",
        _ => "read the reports that an owner shares with you, and interview candidates when you're on the panel",
    };

    /// <summary>What a member with a role can do.</summary>
    public static string Explain(TeamRole role) => role switch
    {
        TeamRole.Owner => "also manages members and reads the audit log",
        TeamRole.Curator => "also writes questions, builds question sets, and invites candidates",
        TeamRole.Reviewer => "reads everything, approves questions, grades answers, and sets up and runs interviews",
        _ => "reads the reports of the tests that an owner gives them, and interviews candidates when on the panel",
    };
}
