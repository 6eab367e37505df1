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
    EmailQueue queue,
    ILogger<DeletionWarnings> log)
{
    /// <summary>The number of days before deletion that the warning starts.</summary>
    internal const int Days = 14;


    /// <summary>Lists the assessments whose candidate data will be deleted soon, earliest first.</summary>
    public Task<IReadOnlyList<DeletionWarning>?> ListForTeam(
        Guid user, Guid teamId, CancellationToken cancel = default) =>
        authorizer.Read<IReadOnlyList<DeletionWarning>>(user, teamId, TeamRight.Curate, async context =>
            await QueryDueSoon(context.Db, context.QueryAllAssessments(), context.Now).ToListAsync(cancel), cancel);

    /// <summary>Emails a warning to each affected team's owners, once per deletion date.</summary>
    /// <param name="write">Builds the email for a warning and a recipient address.</param>
    public async Task Send(Func<DeletionWarning, string, Email> write, CancellationToken cancel = default)
    {
        var now = time.GetNow();
        await using var db = await contexts.CreateDbContextAsync(cancel);
        foreach (var warning in await QueryDueSoon(db, QueryUnwarned(db), now).ToListAsync(cancel))
        {
            await WorkItem.Run(log, warning.Assessment, () => WarnOwners(warning), cancel);
        }

        async Task WarnOwners(DeletionWarning warning)
        {
            var owners = await db.Accounts
                .Where(account => account.BlockedAt == null)
                .Where(account => account.Email != null && account.EmailConfirmed && db.Members.Any(row =>
                    row.TeamId == warning.Team && row.UserId == account.Id && row.Role == TeamRole.Owner))
                .Select(account => new { account.Id, account.Email })
                .ToListAsync(cancel);
            var emails = owners.ConvertAll(owner => (owner.Id, Locked: queue.Protect(write(warning, owner.Email!))));
            await transactions.Run(async writer =>
            {
                // If two servers race, only one updates the row.
                var updated = await QueryUnwarned(writer).Where(row => row.Id == warning.Assessment)
                    .ExecuteUpdateAsync(rows => rows.SetProperty(row => row.DeletionWarnedOf, warning.At));
                if (updated == 1)
                {
                    writer.Emails.AddRange(
                        emails.Select(
                            email => EmailQueue.CreateRow(email.Locked, now, EmailQueue.MaxLifetime, email.Id)));
                }

                return await writer.SaveChangesAsync();
            }, cancel);
        }
    }

    private static IQueryable<AssessmentRow> QueryUnwarned(InterviewDb db) =>
        db.Assessments.Where(row => row.DeletionWarnedOf == null || row.DeletionWarnedOf != row.Terms.KeepUntil);

    private static IQueryable<DeletionWarning> QueryDueSoon(
        InterviewDb db, IQueryable<AssessmentRow> rows, DateTimeOffset now)
    {
        var until = now.AddDays(Days);
        return
            from row in rows
            where row.Terms.KeepUntil > now && row.Terms.KeepUntil <= until
            let count = db.Candidates.Count(
                candidateRow => candidateRow.AssessmentId == row.Id && !candidateRow.IsColleague)
            where count > 0
            orderby row.Terms.KeepUntil
            select new DeletionWarning(row.TeamId, row.Id, row.Terms.Title, row.Terms.KeepUntil, count);
    }
}

/// <summary>An assessment whose names and answers are deleted soon.</summary>
/// <param name="Team">The team's id.</param>
/// <param name="Assessment">The assessment's id.</param>
/// <param name="At">The scheduled deletion time.</param>
/// <param name="Candidates">The number of candidates affected.</param>
public sealed record DeletionWarning(Guid Team, Guid Assessment, string Title, DateTimeOffset At, int Candidates);
