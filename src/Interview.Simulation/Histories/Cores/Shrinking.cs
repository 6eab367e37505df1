namespace Interview.Simulation.Histories.Cores;

/// <summary>Delta debugging: removes progressively smaller chunks while the rest stays illegal.</summary>
internal static class Shrinking
{
    /// <summary>Removes as many operations as possible, starting from the end.</summary>
    public static int[] Shrink(int[] kept, Func<int[], Outcome> check)
    {
        for (var size = (kept.Length + 1) / 2; size >= 1; size = NextChunkSize(size))
        {
            // Remove the latest operations first, because those after the contradiction are irrelevant.
            var lastChunkStart = (kept.Length - 1) / size * size;
            for (var start = lastChunkStart; start >= 0; start -= size)
            {
                int[] fewer = [.. kept[..start], .. kept[Math.Min(start + size, kept.Length)..]];
                if (check(fewer) == Outcome.Illegal)
                {
                    kept = fewer;
                }
            }
        }

        return kept;
    }

    /// <summary>Halves a chunk size, rounding up, or returns 0 after chunks of one.</summary>
    private static int NextChunkSize(int size) => size == 1 ? 0 : (size + 1) / 2;
}
