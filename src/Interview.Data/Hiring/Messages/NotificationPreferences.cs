using Interview.Data.Model;
using Microsoft.EntityFrameworkCore;

namespace Interview.Data.Hiring.Messages;

/// <summary>Stores each member's email notification preferences.</summary>
public sealed class NotificationPreferences(TeamAuthorizer authorizer)
{
    private const NoticeKinds ForReviewers = NoticeKinds.MarksDue | NoticeKinds.ApprovalDue;
    private const NoticeKinds ForCurators =
        NoticeKinds.ChangesWanted | NoticeKinds.DeletionAsked | NoticeKinds.InvitationProblems;

    /// <summary>Returns the notifications available to a role.</summary>
    public static NoticeKinds GetAvailable(TeamRole role)
    {
        var available = NoticeKinds.Finished;
        if (role.Allows(TeamRight.Review))
        {
            available |= ForReviewers;
        }

        if (role.Allows(TeamRight.Curate))
        {
            available |= ForCurators;
        }

        return available;
    }

    /// <summary>Returns the notifications that a member is subscribed to, or null if they aren't a member.</summary>
    public Task<NoticeKinds?> GetForMember(Guid user, Guid teamId, CancellationToken cancel = default) =>
        authorizer.Read(user, teamId, TeamRight.Read, async context =>
        {
            var member = await QueryCurrentMember(context).SingleOrDefaultAsync(cancel);
            return member is null ? (NoticeKinds?)null : GetSubscriptions(member);
        }, cancel);

    /// <summary>
    /// Saves a member's subscriptions. Notifications for higher roles stay on, in case they're promoted.
    /// </summary>
    public Task<Result<Done>> Save(
        Guid user, Guid teamId, NoticeKinds wanted, CancellationToken cancel = default) =>
        authorizer.Write(user, teamId, TeamRight.Read, async context =>
        {
            var offered = GetAvailable(context.Role);
            var forHigherRoles = GetAvailable(TeamRole.Owner) & ~offered;
            var stored = (wanted & offered) | forHigherRoles;
            var updated = await QueryCurrentMember(context)
                .ExecuteUpdateAsync(rows => rows.SetProperty(row => row.Wanted, stored));
            return updated == 1 ? new Done() : new Refusal.NotFound();
        }, cancel);

    /// <summary>
    /// Returns a member's subscriptions. The default is their pending work, plus finished attempts for members who can
    /// invite.
    /// </summary>
    internal static NoticeKinds GetSubscriptions(MemberRow member)
    {
        var available = GetAvailable(member.Role);
        var defaults = member.Role.Allows(TeamRight.Curate) ? available : ForReviewers;
        return available & (member.Wanted ?? defaults);
    }

    private static IQueryable<MemberRow> QueryCurrentMember(TeamContext context) =>
        context.Db.Members.Where(row => row.TeamId == context.TeamId && row.UserId == context.User);
}
