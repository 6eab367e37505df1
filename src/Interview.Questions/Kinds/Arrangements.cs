namespace Interview.Questions.Kinds;

/// <summary>Counts the answers that a blind guess chooses among.</summary>
internal static class Arrangements
{
    /// <summary>Counts the ways to fill some places. Items are reused only if there are too few.</summary>
    public static double Count(int items, int places)
    {
        if (items < places)
        {
            return Math.Pow(items, places);
        }

        return Enumerable.Range(items - places + 1, places).Aggregate(1.0, (product, factor) => product * factor);
    }
}
