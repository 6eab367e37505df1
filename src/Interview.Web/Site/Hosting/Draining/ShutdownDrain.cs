using Interview.Data.Writing;

namespace Interview.Web.Site.Hosting.Draining;

/// <summary>
/// The period between the shutdown signal and shutdown: in-flight work finishes, and new pages go to other nodes.
/// </summary>
internal sealed class ShutdownDrain(PendingWrites writes, TimeProvider time)
{
    /// <summary>
    /// A container is killed 10 seconds after the signal, and the shutdown itself uses part of that time.
    /// </summary>
    private static readonly TimeSpan MaxDuration = TimeSpan.FromSeconds(5);

    private static readonly TimeSpan PollInterval = TimeSpan.FromMilliseconds(50);

    private volatile bool _hasBegun;

    /// <summary>Whether the server is about to stop.</summary>
    public bool HasBegun => _hasBegun;

    /// <summary>Starts draining: lets in-flight writes finish and their pages receive the results.</summary>
    public async Task Run()
    {
        _hasBegun = true;
        await Task.Delay(PollInterval, time);
        await WaitForWrites();
    }

    /// <summary>Waits until no writes are in flight. Any live pages will soon write again.</summary>
    public async Task WaitForWrites()
    {
        var startedAt = time.GetTimestamp();
        while (writes.Count > 0 && time.GetElapsedTime(startedAt) < MaxDuration)
        {
            await Task.Delay(PollInterval, time);
        }
    }
}
