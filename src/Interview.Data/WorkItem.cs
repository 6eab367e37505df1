using Microsoft.Extensions.Logging;

namespace Interview.Data;

/// <summary>Isolates the items of a background job, so that one that keeps failing can't block the others.</summary>
public static partial class WorkItem
{
    /// <summary>Processes one item, and logs a failure. Cancellation and database outages still end the job.</summary>
    /// <param name="log">The job's logger.</param>
    /// <param name="id">Identifies the item in the log.</param>
    /// <param name="process">The work. If it fails, it must leave the item pending for a later run.</param>
    public static async Task Run(ILogger log, Guid id, Func<Task> process, CancellationToken cancel)
    {
        try
        {
            await process();
        }
        catch (Exception error) when (!cancel.IsCancellationRequested && !DatabaseUnavailableException.IsOutage(error))
        {
            LogItemFailed(log, error, id);
        }
    }

    [LoggerMessage(LogLevel.Warning, "Background work on {ItemId} failed, and will be retried.")]
    private static partial void LogItemFailed(ILogger log, Exception error, Guid itemId);
}
