namespace Interview.Data.Outages;

/// <summary>Measures how long sessions wait for their saves, and gives that time back.</summary>
/// <remarks>
/// The heartbeat can get through while answers don't: the disk is full, a table is locked, or only this node is
/// overloaded or cut off. Only the node's own tries count, so going offline or sending bad input gains nothing.
/// </remarks>
public sealed class SaveMonitor(SaveDelayLog delays, SaveDelayCompensator compensator, DatabaseStatus database)
{
    private readonly SessionWriteQueue _queue = new();

    /// <summary>Why this node hasn't been able to save for ten seconds, or null if no save is that late.</summary>
    public SaveFailure? Failure => delays.FindFailure();

    /// <summary>Makes one try at a save. In an outage, the caller should retry every few seconds.</summary>
    /// <param name="session">The session that's written to.</param>
    /// <param name="kind">What's saved.</param>
    /// <param name="save">The write. It must not call this method, because a session's saves run in turn.</param>
    public Task<T> Run<T>(Guid session, SaveKind kind, Func<Task<T>> save) => _queue.Run(session, async () =>
    {
        var result = await Measure(session, kind, save);
        try
        {
            await compensator.CompensateEnded(session, CancellationToken.None);
        }
        catch (Exception error) when (DatabaseUnavailableException.IsOutage(error))
        {
            // The save itself has succeeded. The time stays owed, and SaveDelayService retries.
        }

        return result;
    });

    private async Task<T> Measure<T>(Guid session, SaveKind kind, Func<Task<T>> save)
    {
        delays.BeginTry(session);
        try
        {
            var result = await save();
            delays.RecordSuccess(session, kind);
            return result;
        }
        catch (Exception error) when (DatabaseUnavailableException.IsOutage(error))
        {
            delays.RecordFailure(session, kind, SaveFailure.Of(error, database));
            throw;
        }
        finally
        {
            delays.EndTry(session);
        }
    }
}
