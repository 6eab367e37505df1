namespace Interview.Simulation.Programs;

/// <summary>Finds cycles in a wait-for graph.</summary>
internal static class WaitCycle
{
    /// <summary>Returns the threads in a cycle, or null if there is none. Each waits for at most one other.</summary>
    public static List<int>? Find(int threads, Func<int, int?> waitsFor)
    {
        for (var start = 0; start < threads; start++)
        {
            var path = new List<int>();
            int? at = start;
            while (at is { } thread && !path.Contains(thread))
            {
                path.Add(thread);
                at = waitsFor(thread);
            }

            if (at is { } closing)
            {
                return path[path.IndexOf(closing)..];
            }
        }

        return null;
    }
}
