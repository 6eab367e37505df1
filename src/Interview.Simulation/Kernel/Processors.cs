#pragma warning disable RS0030 // Threads start only here, to run parts of a search or a consistency check.
namespace Interview.Simulation.Kernel;

/// <summary>Runs independent work in parallel, so that results don't depend on the thread count.</summary>
internal static class Processors
{
    /// <summary>Runs all parts in parallel and waits for them to finish.</summary>
    /// <param name="parts">The number of parts.</param>
    /// <param name="work">Runs one part. It must catch its own exceptions.</param>
    public static void RunParallel(int parts, Action<int> work) => Parallel.For(0, parts, work);

    /// <summary>Runs work on this thread alongside background workers, and waits for all of them.</summary>
    /// <param name="own">The work of this thread.</param>
    /// <param name="helpers">The number of background workers.</param>
    /// <param name="help">One worker's task. It must catch its own exceptions.</param>
    public static void RunWithWorkers(Action own, int helpers, Action<int> help)
    {
        Task[] workerTasks = [.. Enumerable.Range(0, helpers).Select(helper => Task.Run(() => help(helper)))];
        try
        {
            own();
        }
        finally
        {
            Task.WaitAll(workerTasks);
        }
    }
}
