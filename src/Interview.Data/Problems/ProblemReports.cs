using Interview.Data.Model;
using Interview.Data.Writing;
using Microsoft.EntityFrameworkCore;

namespace Interview.Data.Problems;

/// <summary>Stores users' reports of problems in the question bank, for curators to resolve.</summary>
public sealed class ProblemReports(
    ITransactionRunner transactions, IDbContextFactory<InterviewDb> contexts, TimeProvider time)
{
    /// <summary>The maximum length of a report, in characters.</summary>
    public const int MaxTextLength = 1000;

    /// <summary>The maximum number of open reports per item.</summary>
    internal const int MaxOpenPerItem = 50;

    /// <summary>Submits a problem report. A duplicate of an open report is stored only once.</summary>
    public async Task<Result<Done>> Send(
        string item, ProblemKind kind, string text, CancellationToken cancel = default)
    {
        if (string.IsNullOrWhiteSpace(text) || text.Length > MaxTextLength)
        {
            return new ProblemRefusal.BadText(MaxTextLength);
        }

        return await transactions.Run(db => Add(db, item, kind, text), cancel);
    }

    /// <summary>Counts the open reports.</summary>
    public async Task<int> Count(CancellationToken cancel = default)
    {
        await using var db = await contexts.CreateDbContextAsync(cancel);
        return await QueryOpen(db).CountAsync(cancel);
    }

    /// <summary>Returns a page of open reports, ordered by item and then oldest first.</summary>
    public async Task<IReadOnlyList<ProblemReport>> ListOpen(int page, int size, CancellationToken cancel = default)
    {
        await using var db = await contexts.CreateDbContextAsync(cancel);
        return await QueryOpen(db)
            .OrderBy(row => row.Item).ThenBy(row => row.At).ThenBy(row => row.Id)
            .Skip((page - 1) * size).Take(size)
            .Select(row => new ProblemReport(row.Id, row.Item, row.Kind, row.Text, row.At))
            .ToListAsync(cancel);
    }

    /// <summary>Closes a report, or opens it again.</summary>
    public Task Close(Guid report, bool isClosed, CancellationToken cancel = default)
    {
        DateTimeOffset? at = isClosed ? time.GetNow() : null;
        return transactions.Run(
            db => db.ProblemReports.Where(row => row.Id == report)
                .ExecuteUpdateAsync(rows => rows.SetProperty(row => row.ClosedAt, at)),
            cancel);
    }

    private static IQueryable<ProblemReportRow> QueryOpen(InterviewDb db) =>
        db.ProblemReports.Where(row => row.ClosedAt == null);

    private async Task<Result<Done>> Add(InterviewDb db, string item, ProblemKind kind, string text)
    {
        var others = QueryOpen(db).Where(row => row.Item == item);
        if (await others.AnyAsync(row => row.Kind == kind && row.Text == text))
        {
            return new Done();
        }

        if (await others.CountAsync() >= MaxOpenPerItem)
        {
            return new ProblemRefusal.TooMany();
        }

        var now = time.GetNow();
        db.ProblemReports.Add(new ProblemReportRow
        {
            Id = Guid.CreateVersion7(now),
            Item = item,
            Kind = kind,
            Text = text,
            At = now,
        });
        await db.SaveChangesAsync();
        return new Done();
    }
}
