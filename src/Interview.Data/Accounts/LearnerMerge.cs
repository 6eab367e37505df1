using Interview.Data.Bookmarks;
using Interview.Data.Drafts;
using Interview.Data.Explain;
using Interview.Data.Hiring.Assessing;
using Interview.Data.Hiring.Interviewing;
using Interview.Data.Learning;
using Interview.Data.Mocks;
using Interview.Data.Model;
using Interview.Data.Partners;
using Interview.Data.Plans;
using Microsoft.EntityFrameworkCore;

namespace Interview.Data.Accounts;

/// <summary>Combines two learners' data when a visitor signs in, or when two accounts are merged.</summary>
internal static class LearnerMerge
{
    /// <summary>
    /// Moves a visitor's data into an account and deletes the visitor. Does nothing if the visitor has an account.
    /// </summary>
    public static async Task MergeVisitor(InterviewDb db, Guid visitor, Guid account, DateTimeOffset now)
    {
        await db.LockUser(visitor);
        if (await db.Accounts.AnyAsync(other => other.Id == visitor))
        {
            return;
        }

        await MoveRows(db, visitor, account, now);
        await db.Users.Where(user => user.Id == visitor).ExecuteDeleteAsync();
        await MergeLog.AddFormerId(db, account, visitor, now);
    }

    /// <summary>Reassigns all of a learner's rows to an account.</summary>
    public static async Task MoveRows(InterviewDb db, Guid visitor, Guid account, DateTimeOffset now)
    {
        await AnswerRevision.Update(db, account);
        await PlanMerge.Combine(db, visitor, account, now);
        await SavedItemStore.Merge(db, visitor, account);
        await Takes.MarkRepeats(db, visitor, account);
        await FormDrafts.Merge(db, visitor, account);
        await InvitationStore.ReplaceVisitor(db, visitor, account);
        await LearnerMatches.DeleteMatchesBetween(db, visitor, account);
        await LearnerMocks.ReassignInterviewer(db, visitor, account);
        await FrozenVersions.ReplaceAuthor(db, visitor, account);
        foreach (var table in LearnerTables.All)
        {
            await table.Move(db, visitor, account);
        }

        await ShortMocks.Renumber(db, account);
    }
}
