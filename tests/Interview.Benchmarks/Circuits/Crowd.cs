using System.Collections.Concurrent;
using System.Diagnostics;
using System.Net;

namespace Interview.Benchmarks.Circuits;

/// <summary>A group of concurrent users, each with their own cookies, page, and circuit.</summary>
internal sealed class Crowd(Uri site, Walk walk) : IAsyncDisposable
{
    /// <summary>The number of events per user before measuring starts, so that every user has answered.</summary>
    public const int WarmUpEvents = 12;

    private const int OpenedAtOnce = 8;
    private const int CircuitsPerAddress = 900;

    private readonly ConcurrentBag<Circuit> _circuits = [];
    private int _opened;

    /// <summary>How often the users have seen a wrong answer with its run.</summary>
    public int MissesWithRun => _circuits.Sum(circuit => circuit.Screen.MissesWithRun);

    /// <summary>Adds users, who each send a few events and stay connected.</summary>
    public Task Grow(int more, CancellationToken cancel) => Parallel.ForEachAsync(
        Enumerable.Range(0, more),
        new ParallelOptions { MaxDegreeOfParallelism = OpenedAtOnce, CancellationToken = cancel },
        async (_, stop) => await Open(stop));

    /// <summary>Sends events for every user at a fixed interval.</summary>
    /// <param name="seconds">The interval between a user's actions.</param>
    /// <param name="turns">The number of actions per user.</param>
    /// <returns>The latency of each event.</returns>
    public Task<Timed> Act(int seconds, int turns, CancellationToken cancel) =>
        TimeEvents(acts => Pace.Every(seconds, acts, turns, cancel), cancel);

    /// <summary>Sends events for every user without pausing.</summary>
    /// <param name="turns">The number of actions per user.</param>
    /// <returns>The latency of each event.</returns>
    public Task<Timed> Rush(int turns, CancellationToken cancel) => TimeEvents(acts => Pace.Rush(acts, turns), cancel);

    /// <inheritdoc/>
    public async ValueTask DisposeAsync()
    {
        foreach (var circuit in _circuits)
        {
            await circuit.DisposeAsync();
        }
    }

    private async Task Open(CancellationToken cancel)
    {
        // 127.0.0.1, 127.0.0.2, ...: all of them are this machine.
        var host = 1 + (Interlocked.Increment(ref _opened) / CircuitsPerAddress);
        using var visitor = new Visitor(site, new IPAddress([127, 0, 0, (byte)host]));
        var page = await walk.Load(visitor, cancel);
        var circuit = await Circuit.Open(page, visitor, Walk.FirstEvent, cancel);
        _circuits.Add(circuit);
        for (var i = 0; i < WarmUpEvents; i++)
        {
            await SendNext(circuit, times: null, cancel);
        }
    }

    /// <summary>Leaves out the clicks that stay in the browser, which would flatter the percentiles.</summary>
    private async Task<Timed> TimeEvents(Func<Func<int, Task>[], Task<Timed>> run, CancellationToken cancel)
    {
        var times = new ConcurrentQueue<double>();
        var acts = _circuits.Select<Circuit, Func<int, Task>>(circuit => _ => SendNext(circuit, times, cancel));
        return await run([.. acts]) with { Ms = [.. times] };
    }

    private async Task SendNext(Circuit circuit, ConcurrentQueue<double>? times, CancellationToken cancel)
    {
        if (walk.ChooseAct(circuit) is { } act)
        {
            var start = Stopwatch.GetTimestamp();
            await circuit.Send(act, cancel);
            times?.Enqueue(Stopwatch.GetElapsedTime(start).TotalMilliseconds);
        }
    }
}
