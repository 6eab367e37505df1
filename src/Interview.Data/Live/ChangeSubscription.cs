using System.Threading.Channels;

namespace Interview.Data.Live;

/// <summary>
/// A subscription to one entity. Changes that arrive while the subscriber isn't waiting count as one.
/// </summary>
/// <param name="unsubscribe">The callback that unsubscribes.</param>
internal sealed class ChangeSubscription(Action<ChangeSubscription> unsubscribe) : IDisposable
{
    private readonly Channel<bool> _signal = Channel.CreateBounded<bool>(1);

    /// <summary>Whether there's a change that <see cref="WaitForChange"/> hasn't reported yet.</summary>
    public bool HasChange => _signal.Reader.Count > 0;

    /// <summary>Completes at the next change, or immediately if there has been one since the last call.</summary>
    public Task WaitForChange(CancellationToken cancel) => _signal.Reader.ReadAsync(cancel).AsTask();

    /// <summary>Signals a change without blocking.</summary>
    public void Notify() => _signal.Writer.TryWrite(true);

    /// <inheritdoc/>
    public void Dispose() => unsubscribe(this);
}
