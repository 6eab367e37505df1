using Interview.Data.Hiring.Reports;

namespace Interview.Data.Tests.Hiring.Reports;

public sealed class LoadQueueTests
{
    private readonly LoadQueue<string> _queue = new();
    private readonly TaskCompletionSource<string> _slowLoad = new();
    private readonly Guid _key = Guid.NewGuid();

    private static CancellationToken Cancel => TestContext.Current.CancellationToken;

    [Fact]
    public async Task A_canceled_request_leaves_and_the_next_one_still_gets_the_shared_result()
    {
        using var leaving = new CancellationTokenSource();
        var first = _queue.Run(_key, _ => _slowLoad.Task, Cancel);
        var canceled = _queue.Run(_key, Reuse, leaving.Token);
        var last = _queue.Run(_key, Reuse, Cancel);

        await leaving.CancelAsync();
        await Assert.ThrowsAnyAsync<OperationCanceledException>(() => canceled);
        _slowLoad.SetResult("shared");

        Assert.Equal(["shared", "shared"], await Task.WhenAll(first, last));
    }

    [Fact]
    public async Task A_failed_load_fails_only_its_own_request()
    {
        var first = _queue.Run(_key, _ => _slowLoad.Task, Cancel);
        var second = _queue.Run(_key, Reuse, Cancel);

        _slowLoad.SetException(new TimeoutException());

        await Assert.ThrowsAsync<TimeoutException>(() => first);
        Assert.Equal("own", await second);
    }

    [Fact]
    public async Task Another_key_does_not_wait_and_a_finished_load_is_not_kept()
    {
        var first = _queue.Run(_key, _ => _slowLoad.Task, Cancel);
        Assert.Equal("own", await _queue.Run(Guid.NewGuid(), Reuse, Cancel));

        _slowLoad.SetResult("shared");
        await first;

        Assert.Equal("own", await _queue.Run(_key, Reuse, Cancel));
    }

    private static Task<string> Reuse(string? shared) => Task.FromResult(shared ?? "own");
}
