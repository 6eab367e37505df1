using Interview.Simulation.Sandbox.Runs;
using Microsoft.Extensions.Caching.Memory;

namespace Interview.Web.Simulations.Sandbox;

/// <summary>Caches the state of runs at fixed intervals, so that a segment doesn't replay its run from zero.</summary>
internal sealed class SandboxCheckpoints : IDisposable
{
    public const int IntervalMs = 20_000;

    private const long MaxCacheBytes = 32 * 1024 * 1024;

    // A rough estimate of a checkpoint's size, which grows with its servers' logs.
    private const int BaseBytes = 24 * 1024;
    private const int BytesPerInterval = 8 * 1024;

    private readonly MemoryCache _runs = new(new MemoryCacheOptions { SizeLimit = MaxCacheBytes });

    /// <summary>Returns a run that the caller may change, at the last checkpoint up to the given time.</summary>
    public SandboxRun Resume(SandboxPlan plan, int atMs, CancellationToken cancel)
    {
        var intervals = atMs / IntervalMs;
        if (intervals == 0)
        {
            return new SandboxRun(plan);
        }

        // Later acts aren't in the key, so adding a fault keeps every earlier checkpoint.
        var checkpointMs = intervals * IntervalMs;
        var acts = string.Join('_', plan.Acts.TakeWhile(act => act.AtMs <= checkpointMs));
        var key = (plan.System.Id, plan.Servers, plan.Rule, plan.Seed, acts, checkpointMs);
        if (_runs.Get<SandboxRun>(key) is { } cached)
        {
            return cached.Fork(plan);
        }

        var run = Resume(plan, checkpointMs - IntervalMs, cancel);
        cancel.ThrowIfCancellationRequested();
        run.RunUntil(checkpointMs);
        var bytes = BaseBytes + (intervals * BytesPerInterval);
        _runs.Set(key, run.Fork(plan), new MemoryCacheEntryOptions { Size = bytes });
        return run;
    }

    public void Dispose() => _runs.Dispose();
}
