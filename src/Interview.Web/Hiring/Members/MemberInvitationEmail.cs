using Interview.Data.Emails;
using Interview.Data.Hiring;

namespace Interview.Web.Hiring.Members;

/// <summary>The email that invites a colleague to a team.</summary>
internal static class MemberInvitationEmail
{
    public static Email Build(string team, TeamRole role, string address, string link)
    {
        var roleName = TeamRoleLabels.FormatWithArticle(role);
        var body = $"""
            {team} uses Interview to assess candidates, and invites you to join the team as {roleName}.

            {link}

            The link works once, within a week. If you don't know this team, ignore this email.

            """;
        return new(address, $"Join {team} on Interview", body) { Sender = team, Links = [new("Join the team", link)] };
    }
}
