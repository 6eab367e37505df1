using Interview.Web.Shared.Scheduling;
using Microsoft.Extensions.DependencyInjection;

namespace Interview.Web.Tests.Shared.Scheduling;

internal static class FullQueue
{
    /// <summary>Runs an action while the scheduler has no room for another computation.</summary>
    public static async Task<T> During<T>(IServiceProvider services, Func<Task<T>> action)
    {
        var scheduler = services.GetRequiredService<ComputationScheduler>();
        using var gate = new ManualResetEventSlim();
        var blocked = new Computation<bool>(cancel => gate.Wait(Timeout.Infinite, cancel));
        var jobs = Enumerable.Range(0, JobQueue.MaxJobs)
            .Select(number => scheduler.Run(new($"{number}"), blocked, TestContext.Current.CancellationToken))
            .ToList();
        try
        {
            return await action();
        }
        finally
        {
            gate.Set();
            await Task.WhenAll(jobs);
        }
    }
}
