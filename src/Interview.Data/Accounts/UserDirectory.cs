using Interview.Data.Hiring;
using Interview.Data.Model;
using Microsoft.AspNetCore.Identity;
using Microsoft.EntityFrameworkCore;

namespace Interview.Data.Accounts;

/// <summary>Finds accounts and candidates for operators.</summary>
public sealed class UserDirectory(IDbContextFactory<InterviewDb> contexts)
{
    /// <summary>Counts the accounts that match a search.</summary>
    public async Task<int> Count(UserSearch search, CancellationToken cancel = default)
    {
        await using var db = await contexts.CreateDbContextAsync(cancel);
        return await QueryMatching(db, search).CountAsync(cancel);
    }

    /// <summary>Returns a page of the accounts that match a search.</summary>
    public async Task<IReadOnlyList<UserSummary>> Search(
        UserSearch search, int skip, int take, CancellationToken cancel = default)
    {
        await using var db = await contexts.CreateDbContextAsync(cancel);
        var accounts = QueryMatching(db, search);

        // Accounts that were never seen count as the most idle.
        var sorted = search.IsIdleFirst
            ? accounts.OrderBy(account => account.SeenAt != null).ThenBy(account => account.SeenAt)
            : accounts.OrderBy(account => account.SeenAt == null).ThenByDescending(account => account.SeenAt);
        return await sorted.ThenBy(account => account.Id).Skip(skip).Take(take)
            .Select(account => new UserSummary(
                account,
                db.Users.Where(user => user.Id == account.Id).Select(user => user.CreatedAt).Single(),
                account.SeenAt,
                db.Set<IdentityUserPasskey<Guid>>().Count(passkey => passkey.UserId == account.Id),
                db.Set<IdentityUserLogin<Guid>>().Where(login => login.UserId == account.Id)
                    .Select(login => login.ProviderDisplayName ?? login.LoginProvider).ToList()))
            .ToListAsync(cancel);
    }

    /// <summary>Returns an account's summary, or null if the account doesn't exist.</summary>
    public async Task<UserSummary?> Find(Guid account, CancellationToken cancel = default)
    {
        var users = await Search(new UserSearch { Words = account.ToString() }, skip: 0, take: 1, cancel);
        return users.SingleOrDefault();
    }

    /// <summary>Lists an account's audit entries, newest first. They outlive the account.</summary>
    public async Task<IReadOnlyList<UserActionEntry>> ListAuditEntries(Guid account, CancellationToken cancel = default)
    {
        await using var db = await contexts.CreateDbContextAsync(cancel);
        return await db.UserActions.WithoutFormerIds()
            .Where(row => row.Subject == account)
            .OrderByDescending(row => row.Id)
            .Select(row => new UserActionEntry(
                row.Action,
                row.At,
                row.By,
                db.Accounts.Where(by => by.Id == row.By).Select(by => by.Email).FirstOrDefault()))
            .ToListAsync(cancel);
    }

    /// <summary>Lists the assessments that have a candidate with exactly this email address, ignoring case.</summary>
    public async Task<IReadOnlyList<CandidateDataHolder>> ListCandidates(
        string email, CancellationToken cancel = default)
    {
        await using var db = await contexts.CreateDbContextAsync(cancel);

        // Compared here, because SQLite ignores case only for ASCII letters.
        var ids = await db.Candidates.Select(row => new { row.Id, row.Email }).AsAsyncEnumerable()
            .Where(row => email.Equals(row.Email, StringComparison.OrdinalIgnoreCase))
            .Select(row => row.Id)
            .ToListAsync(cancel);
        var records =
            from candidate in db.Candidates
            where ids.Contains(candidate.Id)
            join assessment in db.Assessments on candidate.AssessmentId equals assessment.Id
            join team in db.Teams on assessment.TeamId equals team.Id
            orderby candidate.Id
            select new CandidateDataHolder(
                team.Name,
                assessment.Terms.Title,
                candidate.Number,
                assessment.Terms.KeepUntil,
                db.Members.Where(member => member.TeamId == team.Id && member.Role == TeamRole.Owner)
                    .Join(db.Accounts, member => member.UserId, account => account.Id, (_, account) => account)
                    .ToList());
        return await records.ToListAsync(cancel);
    }

    /// <summary>Normalizes an email address the way ASP.NET Core Identity does.</summary>
    internal static string NormalizeEmail(string email) => email.Normalize().ToUpperInvariant();

    private static IQueryable<Account> QueryMatching(InterviewDb db, UserSearch search)
    {
        IQueryable<Account> accounts = db.Accounts;
        if (search.IsBlocked)
        {
            accounts = accounts.Where(account => account.BlockedAt != null);
        }

        if (search.Operators is not null)
        {
            var emails = search.Operators.Select(NormalizeEmail).ToList();
            accounts = accounts.Where(
                account => account.IsOperator || (account.EmailConfirmed && emails.Contains(account.NormalizedEmail!)));
        }

        if (Guid.TryParse(search.Words, out var id))
        {
            return accounts.Where(account => account.Id == id);
        }

        // PostgreSQL rejects null characters, and no email address contains one.
        var part = search.Words?.Trim().Replace('\0', ' ').ToUpperInvariant();
        if (string.IsNullOrEmpty(part))
        {
            return accounts;
        }

        return accounts.Where(account => account.NormalizedEmail!.Contains(part));
    }
}
