using Interview.Data.Model;
using Interview.Data.Startup;
using Microsoft.Extensions.Logging;

namespace Interview.Data.Upgrades;

/// <summary>Converts one thing, such as a plan or a test, completely or not at all.</summary>
internal static partial class Conversion
{
    /// <summary>Runs a conversion in a transaction. Data that can't be read is logged, and stays as it is.</summary>
    /// <remarks>A database error stops the upgrade instead, so that the next start tries again.</remarks>
    /// <param name="log">The step's logger.</param>
    /// <param name="id">Identifies the data in the log.</param>
    public static async Task Run(InterviewDb db, ILogger log, Guid id, Func<Task> convert, CancellationToken cancel)
    {
        try
        {
            await using var transaction = await db.Database.BeginTransactionAsync(cancel);
            await convert();
            await db.SaveChangesAsync(cancel);
            await transaction.CommitAsync(cancel);
        }
        catch (Exception error) when (!cancel.IsCancellationRequested && IsAboutData(error))
        {
            LogSkipped(log, error, id);
        }

        db.ChangeTracker.Clear();
    }

    private static bool IsAboutData(Exception error) =>
        error is not (OutOfMemoryException or DatabaseUnavailableException)
        && DatabaseInitializer.FindStorageError(error) is null;

    [LoggerMessage(
        LogLevel.Warning, "The upgrade couldn't read {ItemId}, and left it as it was.", EventName = "UpgradeSkipped")]
    private static partial void LogSkipped(ILogger log, Exception error, Guid itemId);
}
