using Interview.Data.Emails;
using Interview.Data.Hiring.Assessing;
using Interview.Data.Hiring.Reports;
using Interview.Data.Model;
using Microsoft.EntityFrameworkCore;

namespace Interview.Data.Hiring.Messages;

/// <summary>Queues the emails that give candidates their links, and loads each when it's sent.</summary>
internal static class CandidateInvitations
{
    /// <summary>Queues the candidates' invitations, if the team's quota allows that many.</summary>
    /// <param name="keys">Their links' keys, encrypted and in the same order, or null if email isn't available.</param>
    public static async Task<EmailState> Enqueue(
        TeamContext context, List<Guid> candidates, IReadOnlyList<byte[]>? keys)
    {
        var state = EmailState.NoServer;
        var keysByCandidate = new Dictionary<Guid, byte[]>();
        if (keys is not null)
        {
            var isReserved = await InvitationEmails.TryReserveQuota(context, keys.Count);
            state = isReserved ? EmailState.Waiting : EmailState.OverLimit;
            if (isReserved)
            {
                keysByCandidate = candidates.Zip(keys).ToDictionary();
                context.Db.Emails.AddRange(
                    candidates.Select(id => EmailRow.ForCandidate(id, later: null, context.Now)));
            }
        }

        await InvitationStore.Apply(
            context.Db,
            context.Db.Candidates.Where(row => candidates.Contains(row.Id)),
            context.Now,
            invitation => invitation.RecordEmail(state, keysByCandidate.GetValueOrDefault(invitation.Row.Id)));
        return state;
    }

    /// <summary>Queries those who haven't started, weren't declined at any stage, and didn't ask to leave.</summary>
    public static IQueryable<CandidateRow> QueryWaiting(InterviewDb db, IQueryable<CandidateRow> invited) =>
        QueryInvitable(db, invited).Where(row => row.DeletionAskedAt == null);

    /// <summary>Loads an invitation, or returns null if it's too late to invite the candidate.</summary>
    public static async Task<InvitationEmail?> LoadEmail(
        InterviewDb db, EmailEncryption encryption, Guid candidate, DateTimeOffset now)
    {
        var query = db.Candidates.Where(row => row.Id == candidate && row.Name != null);
        var row = await query.SingleOrDefaultAsync();
        if (row is null)
        {
            return null;
        }

        var test = await db.Assessments.SingleAsync(other => other.Id == row.AssessmentId);
        var key = encryption.Unprotect<string>(row.LockedKey);
        var to = await Addressee.Load(db, test, row, key, CancellationToken.None);

        // Someone who has started got their link another way. They may still need it on another device.
        if (row.SessionId is null && (to.Facts.Deadline <= now || !await QueryInvitable(db, query).AnyAsync()))
        {
            return null;
        }

        var set = await TeamQueries.LoadSet(db, test, CancellationToken.None);
        return new InvitationEmail(to, set.ListKinds());
    }

    /// <summary>A deletion request doesn't count, because a stranger may have signed up with the address.</summary>
    private static IQueryable<CandidateRow> QueryInvitable(InterviewDb db, IQueryable<CandidateRow> invited) => invited
        .Where(row => row.SessionId == null && row.KeyHash != null && row.Name != null)
        .Where(row => row.Decision != Decision.Decline && !db.LiveInterviews.Any(interview =>
            interview.CandidateId == row.Id && interview.Decision == Decision.Decline && interview.CanceledAt == null));
}

/// <summary>The email with a candidate's link.</summary>
/// <param name="Kinds">The kinds of question that the candidate may get.</param>
public sealed record InvitationEmail(Addressee To, IReadOnlyList<string> Kinds) : EmailContent;
