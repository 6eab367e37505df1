using System.Collections.Concurrent;
using Interview.Data;
using Interview.Data.Drafts;
using Interview.Data.Outages;

namespace Interview.Web.Shared.Drafts;

/// <summary>Keeps typed answers that the database couldn't take, and saves them with their time of arrival.</summary>
/// <remarks>The browser retries too, but its tab may be closed, or its retry may come after the deadline.</remarks>
internal sealed partial class PendingAnswers(SaveMonitor saves, TimeProvider time, ILogger<PendingAnswers> log)
    : PeriodicService(TimeSpan.FromSeconds(2), time)
{
    /// <summary>Limits memory use. Any further answers are retried only by the browser.</summary>
    private const int MaxCount = 2000;

    private readonly ConcurrentDictionary<(Guid User, Guid Session, int Index), Entry> _entries = new();

    /// <summary>Saves an answer. In an outage, it throws, and keeps the answer for later.</summary>
    /// <param name="item">The user, session, and question index.</param>
    /// <param name="text">The answer's text.</param>
    /// <param name="write">Writes the answer, given its time of arrival. It may run after the request ends.</param>
    public async Task<Draft?> Save(
        (Guid User, Guid Session, int Index) item, string text, Func<DateTimeOffset, Task<Draft?>> write)
    {
        var earlier = _entries.GetValueOrDefault(item);
        var receivedAt = earlier?.Text == text ? earlier.ReceivedAt : Time.GetUtcNow();
        var entry = new Entry(text, receivedAt, write);
        try
        {
            // The earlier text may have been in time, while this one is late.
            if (earlier is not null)
            {
                await Flush(new(item, earlier));
            }

            return await Write(item.Session, entry);
        }
        catch (Exception error) when (DatabaseUnavailableException.IsOutage(error))
        {
            if (earlier is not null || _entries.Count < MaxCount)
            {
                _entries.AddOrUpdate(item, entry, (_, other) => other.ReceivedAt > entry.ReceivedAt ? other : entry);
            }

            throw;
        }
    }

    /// <inheritdoc/>
    protected override async Task RunOnce(CancellationToken cancel)
    {
        foreach (var pending in _entries)
        {
            try
            {
                await Flush(pending);
            }
            catch (Exception error) when (DatabaseUnavailableException.IsOutage(error))
            {
                // Try the others anyway: a session's lost time counts only while its answer is being retried.
            }

            cancel.ThrowIfCancellationRequested();
        }
    }

    [LoggerMessage(LogLevel.Warning, "A typed answer couldn't be saved after an outage. Its browser will retry.")]
    protected override partial void LogFailure(Exception reason);

    private async Task Flush(KeyValuePair<(Guid User, Guid Session, int Index), Entry> pending)
    {
        try
        {
            await Write(pending.Key.Session, pending.Value);
        }
        catch (Exception error) when (!DatabaseUnavailableException.IsOutage(error))
        {
            LogFailure(error);
        }

        _entries.TryRemove(pending);
    }

    private Task<Draft?> Write(Guid session, Entry entry) =>
        saves.Run(session, SaveKind.Answer, () => entry.Write(entry.ReceivedAt));

    private sealed record Entry(string Text, DateTimeOffset ReceivedAt, Func<DateTimeOffset, Task<Draft?>> Write);
}
