using Interview.Data.Accounts;
using Interview.Data.Hiring.Assessing;
using Interview.Data.Model;
using Interview.Data.Writing;
using Microsoft.EntityFrameworkCore;

namespace Interview.Data.Visitors;

/// <summary>Gives a visitor's history to a browser that lacks its cookie.</summary>
/// <remarks>Nothing proves whose history it is, so this is only for the owner of a personal installation.</remarks>
public sealed class VisitorHistories(
    ITransactionRunner transactions, IDbContextFactory<InterviewDb> contexts, TimeProvider time)
{
    private const int MaxListed = 3;

    /// <summary>Lists the longest histories, other than the current visitor's.</summary>
    public async Task<IReadOnlyList<VisitorHistory>> List(Guid? current, CancellationToken cancel = default)
    {
        await using var db = await contexts.CreateDbContextAsync(cancel);
        var found = await QueryAvailable(db)
            .Where(user => user.Id != current)
            .Select(user => new
            {
                user.Id,
                Answers = db.Attempts.Count(row => row.UserId == user.Id && row.Try == 1)
                    + db.Takes.Count(row => row.UserId == user.Id),
                Mocks = db.MockSessions.Count(row => row.CandidateId == user.Id && row.InviteKey == null)
                    + db.ShortMocks.Count(row => row.UserId == user.Id),
            })
            .OrderByDescending(user => user.Answers).ThenByDescending(user => user.Mocks).ThenBy(user => user.Id)
            .Take(MaxListed)
            .ToListAsync(cancel);
        var histories = new List<VisitorHistory>();
        foreach (var user in found)
        {
            histories.Add(new(user.Id, user.Answers, user.Mocks, await GetLastActivity(db, user.Id, cancel)));
        }

        return histories;
    }

    /// <summary>Adds the current visitor's data to a history, whose ID then stands for both.</summary>
    /// <returns>False if there's no such history, or if the current user has an account.</returns>
    public Task<bool> Continue(Guid history, Guid? current, CancellationToken cancel = default) =>
        transactions.Run(async db =>
        {
            foreach (var user in new[] { history, current ?? history }.Order())
            {
                await db.LockUser(user);
            }

            if (!await QueryAvailable(db).AnyAsync(user => user.Id == history)
                || await db.Accounts.AnyAsync(account => account.Id == current))
            {
                return false;
            }

            if (current is { } visitor && visitor != history)
            {
                await LearnerMerge.MergeVisitor(db, visitor, history, time.GetNow());
            }

            return true;
        }, cancel);

    /// <summary>Queries the visitors who have studied on their own. A seat in a friend's room isn't that.</summary>
    private static IQueryable<UserRow> QueryAvailable(InterviewDb db) => db.Users
        .Where(user => !db.Accounts.Any(account => account.Id == user.Id))
        .Where(user => !db.Candidates.Any(candidate => candidate.BrowserId == user.Id))
        .Where(user => !db.Sessions.Any(
            session => session.UserId == user.Id && session.Quiz.StartsWith(GradedAttempts.QuizSlugPrefix)))
        .Where(user => db.Attempts.Any(row => row.UserId == user.Id)
            || db.MockSessions.Any(row => row.CandidateId == user.Id && row.InviteKey == null)
            || db.ShortMocks.Any(row => row.UserId == user.Id)
            || db.Takes.Any(row => row.UserId == user.Id)
            || db.StudyPlans.Any(row => row.UserId == user.Id)
            || db.SavedItems.Any(row => row.UserId == user.Id)
            || db.OwnQuestions.Any(row => row.OwnerId == user.Id));

    private static Task<DateTimeOffset> GetLastActivity(InterviewDb db, Guid user, CancellationToken cancel) =>
        db.Users.Where(row => row.Id == user).Select(row => row.CreatedAt)
            .Concat(db.Attempts.Where(row => row.UserId == user).Select(row => row.At))
            .Concat(db.MockSessions.Where(row => row.CandidateId == user).Select(row => row.CreatedAt))
            .Concat(db.ShortMocks.Where(row => row.UserId == user).Select(row => row.ChangedAt))
            .Concat(db.Takes.Where(row => row.UserId == user).Select(row => row.At))
            .Concat(db.StudyPlans.Where(row => row.UserId == user).Select(row => row.StartedAt))
            .Concat(db.SavedItems.Where(row => row.UserId == user).Select(row => row.ChangedAt))
            .Concat(db.OwnQuestions.Where(row => row.OwnerId == user).Select(row => row.ChangedAt))
            .OrderByDescending(time => time)
            .FirstAsync(cancel);
}
