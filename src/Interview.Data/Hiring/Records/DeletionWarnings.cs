using Interview.Data.Accounts;
using Interview.Data.Emails;
using Interview.Data.Model;
using Interview.Data.Writing;
using Microsoft.EntityFrameworkCore;
using Microsoft.Extensions.Logging;

namespace Interview.Data.Hiring.Records;

/// <summary>Warns a team before the names and answers of an assessment are deleted.</summary>
public sealed class DeletionWarnings(
    ITransactionRunner transactions,
    IDbContextFactory<InterviewDb> contexts,
    TimeProvider time,
    TeamAuthorizer authorizer,
    ILogger<DeletionWarnings> log)
{
    /// <summary>The number of days before deletion that the warning starts.</summary>
    internal const int Days = 14;

    /// <summary>Lists the assessments whose candidate data will be deleted soon, earliest first.</summary>
    public Task<IReadOnlyList<DeletionWarning>?> ListForTeam(
        Guid user, Guid teamId, CancellationToken cancel = default) =>
        authorizer.Read<IReadOnlyList<DeletionWarning>>(user, teamId, TeamRight.Curate, async context =>
        {
            var until = context.Now.AddDays(Days);
            var dueSoon = context.QueryAllAssessments().Where(row => row.Terms.KeepUntil <= until);
            return await QueryWarnings(context.Db, dueSoon, context.Now).ToListAsync(cancel);
        }, cancel);

    /// <summary>
    /// Queues a warning to each affected team's owners, once per deletion date. They're told again if a date that they
    /// were warned of is postponed.
    /// </summary>
    public async Task EnqueueDue(CancellationToken cancel = default)
    {
        var now = time.GetNow();
        var until = now.AddDays(Days);
        await using var db = await contexts.CreateDbContextAsync(cancel);
        var due = QueryUnwarned(db).Where(row => row.Terms.KeepUntil <= until || row.DeletionWarnedOf > now);
        foreach (var warning in await QueryWarnings(db, due, now).ToListAsync(cancel))
        {
            await WorkItem.Run(
                log,
                warning.Assessment,
                () => transactions.Run(writer => Enqueue(writer, warning, now), cancel),
                cancel);
        }
    }

    /// <summary>Loads a queued warning, or returns null if there's nothing to delete or the owner has left.</summary>
    internal static async Task<DeletionEmail?> LoadEmail(
        InterviewDb db, Guid owner, Guid assessment, DateTimeOffset now)
    {
        var warning = await QueryWarnings(db, db.Assessments.Where(row => row.Id == assessment), now)
            .SingleOrDefaultAsync();
        if (warning is null)
        {
            return null;
        }

        var address = await QueryOwners(db, warning.Team).Where(account => account.Id == owner)
            .Select(account => account.Email).SingleOrDefaultAsync();
        return address is null ? null : new DeletionEmail(address, warning, IsPostponed(warning, now));
    }

    private static bool IsPostponed(DeletionWarning warning, DateTimeOffset now) => warning.At > now.AddDays(Days);

    private static async Task Enqueue(InterviewDb db, DeletionWarning warning, DateTimeOffset now)
    {
        // If two servers race, only one updates the row. A postponed date gets its own warning when it's near.
        var unwarned = QueryUnwarned(db).Where(row => row.Id == warning.Assessment);
        var updated = IsPostponed(warning, now)
            ? await unwarned.Where(row => row.DeletionWarnedOf != null)
                .ExecuteUpdateAsync(rows => rows.SetProperty(row => row.DeletionWarnedOf, (DateTimeOffset?)null))
            : await unwarned.ExecuteUpdateAsync(rows => rows.SetProperty(row => row.DeletionWarnedOf, warning.At));
        if (updated == 0)
        {
            return;
        }

        var pending = new PendingDeletionWarning(warning.Assessment);
        foreach (var owner in await QueryOwners(db, warning.Team).Select(account => account.Id).ToListAsync())
        {
            await EmailQueue.Replace(db, EmailRow.ForAccount(owner, pending, now, EmailQueue.MaxLifetime));
        }

        await db.SaveChangesAsync();
    }

    private static IQueryable<Account> QueryOwners(InterviewDb db, Guid team) => db.Accounts
        .Where(account => account.BlockedAt == null && account.Email != null && account.EmailConfirmed)
        .Where(account =>
            db.Members.Any(row => row.TeamId == team && row.UserId == account.Id && row.Role == TeamRole.Owner));

    private static IQueryable<AssessmentRow> QueryUnwarned(InterviewDb db) =>
        db.Assessments.Where(row => row.DeletionWarnedOf == null || row.DeletionWarnedOf != row.Terms.KeepUntil);

    private static IQueryable<DeletionWarning> QueryWarnings(
        InterviewDb db, IQueryable<AssessmentRow> rows, DateTimeOffset now) =>
        from row in rows
        where row.Terms.KeepUntil > now
        let count = db.Candidates.Count(
            candidateRow => candidateRow.AssessmentId == row.Id && !candidateRow.IsColleague)
        where count > 0
        orderby row.Terms.KeepUntil
        select new DeletionWarning(row.TeamId, row.Id, row.Terms.Title, row.Terms.KeepUntil, count);
}

/// <summary>The email that tells an owner when a test's candidates are deleted.</summary>
/// <param name="IsPostponed">Whether the date is no longer near.</param>
public sealed record DeletionEmail(string Address, DeletionWarning Warning, bool IsPostponed) : EmailContent;

/// <summary>An assessment whose names and answers are deleted soon.</summary>
/// <param name="Team">The team's id.</param>
/// <param name="Assessment">The assessment's id.</param>
/// <param name="At">The scheduled deletion time.</param>
/// <param name="Candidates">The number of candidates affected.</param>
public sealed record DeletionWarning(Guid Team, Guid Assessment, string Title, DateTimeOffset At, int Candidates);
