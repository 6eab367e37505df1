using Interview.Data.Accounts;
using Interview.Data.Bookmarks;
using Interview.Data.Deletions;
using Interview.Data.Hiring.Assessing;
using Interview.Data.Hiring.Members;
using Interview.Data.Hiring.Messages;
using Interview.Data.Hiring.Sets;
using Interview.Data.Mocks;
using Interview.Data.Model;
using Interview.Data.Questions;
using Interview.Mocks.Sessions;
using Microsoft.EntityFrameworkCore;

namespace Interview.Data.Backups.Revocations;

/// <summary>Deletes what an entry of the deletion log refers to.</summary>
internal static class DeletedRows
{
    /// <summary>Repeats a deletion. Returns false if the database has nothing to delete.</summary>
    /// <param name="survivingTeams">The teams that must not be deleted along with a user.</param>
    public static Task<bool> Delete(InterviewDb db, DeletionRow deletion, HashSet<Guid> survivingTeams)
    {
        var id = deletion.Subject;
        return deletion.Kind switch
        {
            DeletionKind.User or DeletionKind.IdleVisitor => DeleteUser(db, deletion, survivingTeams),
            DeletionKind.Note or DeletionKind.Bookmark => ClearSavedItem(db, deletion),
            DeletionKind.Draft => Delete(db.Drafts.Where(row => row.UserId == id && row.Name == deletion.Item)),
            DeletionKind.OwnQuestion => Delete(db.OwnQuestions.Where(row => row.Id == id)),
            DeletionKind.UnusedPictures => OwnPictures.TryDeleteUnused(db, id),
            DeletionKind.MockInterview => LearnerMocks.TryDelete(db, db.MockSessions.Where(row => row.Id == id)),
            DeletionKind.InterviewerNotes =>
                Delete(db.MockPapers.Where(row => row.SessionId == id && row.Paper == MockDocument.Private)),
            DeletionKind.Team => DeleteTeam(db, id),
            DeletionKind.Candidate => DeleteCandidate(db, id),
            DeletionKind.CandidateIdentity => AnonymizeCandidate(db, deletion),
            DeletionKind.Estimates => DeleteEstimates(db, id, Guid.Parse(deletion.Item!)),
            DeletionKind.MemberInvitation => Delete(db.MemberInvitations.Where(row => row.Id == id)),
            DeletionKind.JoinRule => Delete(db.JoinRules.Where(row => row.Id == id)),
            DeletionKind.ReportLink => Delete(db.ReportLinks.Where(row => row.Id == id)),
            DeletionKind.ApiKey => RevokeApiKey(db, id),
            DeletionKind.Webhook => Delete(db.Webhooks.Where(row => row.Id == id)),
            DeletionKind.QuestionSet => SetLifecycle.TryDeleteUnused(db, id),
            DeletionKind.ChosenModel => Delete(db.ChosenModels.Where(row => row.UserId == id)),
            DeletionKind.Announcement => Delete(db.Announcements.Where(row => row.Id == id)),
            _ => throw new ArgumentOutOfRangeException(nameof(deletion), deletion.Kind, "Unknown kind of deletion."),
        };
    }

    /// <summary>
    /// Deletes the mock rooms that teams hosted for deleted candidates. Only an old backup has any, and after a
    /// rollback, no upgrade would delete them.
    /// </summary>
    public static Task DeleteOrphanedRooms(InterviewDb db) => Delete(
        db.MockSessions.Where(room => room.IsAssessed && !db.CandidateInterviews.Any(row => row.SessionId == room.Id)));

    private static async Task<bool> Delete<TRow>(IQueryable<TRow> rows) => await rows.ExecuteDeleteAsync() > 0;

    private static async Task<bool> DeleteUser(InterviewDb db, DeletionRow deletion, HashSet<Guid> survivingTeams)
    {
        var user = deletion.Subject;
        if (!await db.Users.AnyAsync(row => row.Id == user))
        {
            return false;
        }

        // A team may have passed to a member whose account is newer than the backup.
        var teamsWithoutOthers = await db.Members
            .Where(member => member.UserId == user)
            .Select(member => member.TeamId)
            .Where(team => !db.Members.Any(other => other.TeamId == team && other.UserId != user))
            .ToListAsync();
        if (survivingTeams.Overlaps(teamsWithoutOthers))
        {
            throw new InvalidOperationException("In the backup, they're the only member of a team that's in use.");
        }

        // An old backup is upgraded after this, and a room that a team hosted has to outlive its candidate's account.
        // The team could never read the earlier versions of its documents.
        await LearnerMocks.QueryVersions(db, user).ExecuteDeleteAsync();
        await db.MockSessions.Where(row => row.IsAssessed && row.CandidateId == user)
            .ExecuteUpdateAsync(rows => rows.SetProperty(row => row.CandidateId, (Guid?)null));
        if (deletion.Kind == DeletionKind.User)
        {
            await UserActions.WithdrawAndDelete(db, user, deletion.At);
        }
        else
        {
            await LearnerTables.Delete(db, user, deletion.At);
        }

        return true;
    }

    private static async Task<bool> ClearSavedItem(InterviewDb db, DeletionRow deletion)
    {
        var item = db.SavedItems.Where(row => row.UserId == deletion.Subject && row.Item == deletion.Item);
        int cleared;
        if (deletion.Kind == DeletionKind.Note)
        {
            cleared = await item.Where(row => row.Note != null)
                .ExecuteUpdateAsync(rows => rows.SetProperty(row => row.Note, (string?)null));
        }
        else
        {
            cleared = await item.Where(row => row.IsBookmarked)
                .ExecuteUpdateAsync(rows => rows.SetProperty(row => row.IsBookmarked, false));
        }

        await SavedItemStore.DeleteEmpty(item);
        return cleared > 0;
    }

    private static async Task<bool> DeleteTeam(InterviewDb db, Guid team)
    {
        if (!await db.Teams.AnyAsync(row => row.Id == team))
        {
            return false;
        }

        // The entries about members who left went with the team's audit log.
        var members = await db.Members.Where(row => row.TeamId == team).Select(row => row.UserId).ToListAsync();
        foreach (var member in members)
        {
            await TeamOffboarding.TryLeave(db, team, member);
        }

        await TeamOffboarding.DeleteTeam(db, team);
        return true;
    }

    private static async Task<bool> DeleteCandidate(InterviewDb db, Guid id)
    {
        var candidate = await db.Candidates.SingleOrDefaultAsync(row => row.Id == id);
        if (candidate is null)
        {
            return false;
        }

        await CandidateData.Erase(db, candidate);
        return true;
    }

    /// <summary>
    /// Deleting a candidate's user isn't enough: a backup from before they started doesn't link the two rows.
    /// </summary>
    private static async Task<bool> AnonymizeCandidate(InterviewDb db, DeletionRow deletion)
    {
        var candidate = db.Candidates.Where(row => row.Id == deletion.Subject);
        if (!await candidate.AnyAsync(row => row.Name != null))
        {
            return false;
        }

        await db.Emails.Where(row => row.CandidateId == deletion.Subject).ExecuteDeleteAsync();
        await InvitationStore.Apply(db, candidate, deletion.At, invitation => invitation.Anonymize());
        await DecisionMessages.RedactForInterviews(db, [deletion.Subject]);
        return true;
    }

    private static Task<bool> DeleteEstimates(InterviewDb db, Guid assessment, Guid member) =>
        Delete(db.Estimates.Where(row => row.AssessmentId == assessment && row.MemberId == member));

    private static async Task<bool> RevokeApiKey(InterviewDb db, Guid id)
    {
        // A tracking system's connection shares its key's ID.
        await db.Webhooks.Where(row => row.Id == id).ExecuteDeleteAsync();
        var revoked = await db.ApiKeys.Where(row => row.Id == id && row.KeyHash != null)
            .ExecuteUpdateAsync(rows => rows.SetProperty(row => row.KeyHash, (string?)null));
        return revoked > 0;
    }
}
