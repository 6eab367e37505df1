using Interview.Data.Emails;
using Interview.Data.Hiring.Messages;

namespace Interview.Web.Hiring.Members;

/// <summary>The email that invites a colleague to a team.</summary>
internal static class MemberEmails
{
    /// <summary>The page on which a colleague joins, given the secret part of their link.</summary>
    public static string GetJoinUrl(string key) => $"/teams/join/{key}";

    public static Email BuildInvitation(MemberInvitationEmail invitation, Uri site)
    {
        var (address, key, (team, role)) = invitation;
        var link = new Uri(site, GetJoinUrl(key)).AbsoluteUri;
        var roleName = TeamRoleLabels.FormatWithArticle(role);
        var body = $"""
            {team} uses Interview to assess candidates, and invites you to join the team as {roleName}.

            {link}

            The link works once, within a week. If you don't know this team, ignore this email.

            """;
        return new(address, $"Join {team} on Interview", body) { Sender = team, Links = [new("Join the team", link)] };
    }
}
