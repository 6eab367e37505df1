using System.Data.Common;
using System.Runtime.ExceptionServices;
using System.Threading.Channels;
using Interview.Data.Model;
using Microsoft.EntityFrameworkCore.Storage;
using Microsoft.Extensions.Hosting;

namespace Interview.Data.Writing;

/// <summary>Commits in groups: SQLite has one writer at a time, and a commit costs a sync to disk.</summary>
internal sealed class GroupCommitTransactionRunner : ITransactionRunner, IHostedService, IAsyncDisposable, IDisposable
{
    private const int QueueCapacity = 4096;
    private const int MaxGroupSize = 256;
    private const string Savepoint = "work";

    private readonly Func<InterviewDb> _open;
    private readonly Channel<QueuedWork> _queue = Channel.CreateBounded<QueuedWork>(
        new BoundedChannelOptions(QueueCapacity) { SingleReader = true });

    private readonly Task _writer;
    private InterviewDb? _db;
    private bool _isHealthy;

    /// <summary>Starts the writer.</summary>
    /// <param name="open">Opens the database for the writer, which keeps it until it fails.</param>
    public GroupCommitTransactionRunner(Func<InterviewDb> open)
    {
        _open = open;

        // The writer is shared, so it must not capture the execution context of the first request.
        using var suppressedFlow = ExecutionContext.SuppressFlow();
        _writer = Task.Run(CommitGroups);
    }

    /// <inheritdoc/>
    public async Task<T> Run<T>(Func<InterviewDb, Task<T>> work, CancellationToken cancel)
    {
        var queued = new QueuedWork<T>(work);
        await _queue.Writer.WriteAsync(queued, cancel);
        return await queued.Result.WaitAsync(cancel);
    }

    /// <inheritdoc/>
    public Task StartAsync(CancellationToken cancellationToken) => Task.CompletedTask;

    /// <summary>Stops accepting work, and completes once all queued work is committed.</summary>
    /// <remarks>A host calls this after the web server has stopped and while EF Core still works.</remarks>
    public Task StopAsync(CancellationToken cancellationToken)
    {
        _queue.Writer.TryComplete();
        return _writer.WaitAsync(cancellationToken);
    }

    /// <inheritdoc/>
    public async ValueTask DisposeAsync() => await StopAsync(CancellationToken.None);

    /// <inheritdoc/>
    public void Dispose() => StopAsync(CancellationToken.None).GetAwaiter().GetResult();

    private async Task CommitGroups()
    {
        var group = new List<QueuedWork>(MaxGroupSize);
        while (await _queue.Reader.WaitToReadAsync())
        {
            while (group.Count < MaxGroupSize && _queue.Reader.TryRead(out var work))
            {
                group.Add(work);
            }

            await Commit(group);
            group.ForEach(work => work.NotifyCaller());
            group.Clear();
        }

        _db?.Dispose();
    }

    private async Task Commit(List<QueuedWork> group)
    {
        try
        {
            var db = _isHealthy ? _db! : Reopen();
            _isHealthy = false;
            await using var transaction = await db.Database.BeginTransactionAsync();
            foreach (var work in group)
            {
                await RunInSavepoint(work, db, transaction);
            }

            await transaction.CommitAsync();
            _isHealthy = true;
        }
        catch (Exception reason)
        {
            // The whole group failed, perhaps because the disk is full. Notify every caller, and keep the writer
            // running.
            group.ForEach(work => work.MarkRolledBack(reason));
        }
    }

    /// <summary>Replaces the connection, which may be broken.</summary>
    private InterviewDb Reopen()
    {
        _db?.Dispose();
        _db = _open();
        return _db;
    }

    private static async Task RunInSavepoint(QueuedWork work, InterviewDb db, IDbContextTransaction transaction)
    {
        await transaction.CreateSavepointAsync(Savepoint);
        try
        {
            await work.Run(db);
        }
        catch (Exception reason)
        {
            await RollBackToSavepoint(transaction, reason);
            work.MarkRolledBack(reason);
        }

        await transaction.ReleaseSavepointAsync(Savepoint);
        db.ChangeTracker.Clear();
    }

    /// <summary>
    /// Throws the original error if SQLite aborted the whole transaction, which rolls back the group.
    /// </summary>
    private static async Task RollBackToSavepoint(IDbContextTransaction transaction, Exception reason)
    {
        try
        {
            await transaction.RollbackToSavepointAsync(Savepoint);
        }
        catch (Exception rollbackError) when (rollbackError is DbException or InvalidOperationException)
        {
            // A "missing savepoint" error would hide the real cause, such as a full disk.
            ExceptionDispatchInfo.Throw(reason);
        }
    }
}
