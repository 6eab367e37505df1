using Interview.Data.Model;

namespace Interview.Data.Writing;

/// <summary>A unit of work that's queued for a group commit.</summary>
internal abstract class QueuedWork
{
    /// <summary>Runs the work. The caller gets the result only after the commit.</summary>
    public abstract Task Run(InterviewDb db);

    /// <summary>Records why this work was rolled back.</summary>
    public abstract void MarkRolledBack(Exception reason);

    /// <summary>Reports the outcome to the caller after the commit or rollback.</summary>
    public abstract void NotifyCaller();
}

/// <inheritdoc/>
internal sealed class QueuedWork<T>(Func<InterviewDb, Task<T>> work) : QueuedWork
{
    // Run continuations asynchronously, so that callers don't block the writer.
    private readonly TaskCompletionSource<T> _result = new(TaskCreationOptions.RunContinuationsAsynchronously);
    private T? _value;
    private Exception? _reason;

    public Task<T> Result => _result.Task;

    public override async Task Run(InterviewDb db) => _value = await work(db);

    public override void MarkRolledBack(Exception reason) => _reason = reason;

    public override void NotifyCaller()
    {
        if (_reason is null)
        {
            _result.SetResult(_value!);
        }
        else
        {
            _result.SetException(_reason);
        }
    }
}
