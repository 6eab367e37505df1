using Interview.Data.Model;
using Microsoft.EntityFrameworkCore;
using Microsoft.Extensions.Logging;

namespace Interview.Data.Startup;

/// <summary>Records when a database was created, so that a new one isn't mistaken for the site's history.</summary>
internal sealed partial class DatabaseOrigin(
    DatabaseOptions options, DatabaseIdentity identity, TimeProvider time, ILogger<DatabaseOrigin> log)
{
    /// <summary>The first data format that records an origin.</summary>
    private const int DataFormat = 6;

    /// <summary>Returns null for a database that was already in use before origins were recorded.</summary>
    public static async Task<DatabaseOriginRow?> Find(InterviewDb db)
    {
        if (!await db.HasDataFormat(DataFormat))
        {
            return null;
        }

        return await db.DatabaseOrigins.SingleOrDefaultAsync();
    }

    /// <summary>Determines whether no one has ever saved anything. A deleted user leaves a log entry.</summary>
    public static async Task<bool> IsUnused(InterviewDb db) =>
        !await db.Users.AnyAsync() && !await db.UserActions.AnyAsync();

    /// <summary>Identifies a database that has just been migrated. If it's new, records and logs that first.</summary>
    public async Task Identify(InterviewDb db, CancellationToken cancel)
    {
        await RecordIfNew(db, cancel);
        await identity.Load(db, cancel);
    }

    private async Task RecordIfNew(InterviewDb db, CancellationToken cancel)
    {
        if (await db.DatabaseOrigins.AnyAsync(cancel) || !await IsUnused(db))
        {
            return;
        }

        var now = time.GetNow();
        db.DatabaseOrigins.Add(new DatabaseOriginRow { Id = Guid.CreateVersion7(now), CreatedAt = now });
        await db.SaveChangesAsync(cancel);

        var location = options.DescribeLocation();
        LogCreated(location);
    }

    [LoggerMessage(LogLevel.Information, "Created a new, empty database: {Location}.", EventName = "DatabaseCreated")]
    private partial void LogCreated(string location);
}
