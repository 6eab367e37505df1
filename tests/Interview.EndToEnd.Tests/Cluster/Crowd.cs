using System.Net;

namespace Interview.EndToEnd.Tests.Cluster;

/// <summary>A group of concurrent learners, each with a different IP address.</summary>
internal sealed class Crowd : IAsyncDisposable
{
    private readonly CancellationTokenSource _stop =
        CancellationTokenSource.CreateLinkedTokenSource(TestContext.Current.CancellationToken);

    private readonly Learner[] _learners;
    private readonly Task[] _learning;

    public Crowd(Uri site, int size)
    {
        // 127.1.0.1, 127.1.0.2, ...: all of them are this machine.
        _learners = [.. Enumerable.Range(0, size).Select(number =>
            new Learner(site, new IPAddress([127, 1, (byte)(number / 250), (byte)(1 + (number % 250))])))];
        _learning = [.. _learners.Select(learner => learner.Learn(_stop.Token))];
    }

    /// <summary>The session and zero-based position of each answer that was acknowledged as saved.</summary>
    public IEnumerable<(Guid Session, int Index)> Saved => _learners.SelectMany(learner => learner.Saved);

    /// <summary>The answers that were still unacknowledged when the connection closed.</summary>
    public IEnumerable<(Guid Session, int Index)> Unacknowledged =>
        _learners.SelectMany(learner => learner.Unacknowledged);

    /// <summary>Waits for every learner to save another answer. Throws as soon as any learner fails.</summary>
    public async Task AllSaveOnceMore()
    {
        var saves = Task.WhenAll(_learners.Select(learner => learner.NextSave));
        if (await Task.WhenAny([saves, .. _learning]) is var ended && ended != saves)
        {
            await ended;
        }
    }

    /// <summary>Stops all learners. Throws if any has failed.</summary>
    public async Task Stop()
    {
        await _stop.CancelAsync();
        foreach (var learning in _learning)
        {
            await Assert.ThrowsAnyAsync<OperationCanceledException>(() => learning);
        }
    }

    /// <inheritdoc/>
    public async ValueTask DisposeAsync()
    {
        await _stop.CancelAsync();
        await Task.WhenAll(_learning).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        Array.ForEach(_learners, learner => learner.Dispose());
        _stop.Dispose();
    }
}
