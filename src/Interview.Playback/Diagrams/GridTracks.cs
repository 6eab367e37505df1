namespace Interview.Playback.Diagrams;

/// <summary>One axis of a diagram's grid: where its parts start, and the lines that arrows may follow.</summary>
/// <param name="Starts">Where each column or row of parts starts, in pixels.</param>
/// <param name="Lines">The lines in order: three through each part, and some in each gap and around all.</param>
internal sealed record GridTracks(int[] Starts, int[] Lines)
{
    private const int Margin = 16;

    /// <summary>Computes the tracks for equally sized parts with the given gaps.</summary>
    /// <param name="size">The width or height of a part.</param>
    /// <param name="gaps">The gap between each pair of adjacent parts.</param>
    /// <param name="perGap">How many arrows fit into a gap, side by side.</param>
    public static GridTracks Compute(int size, IReadOnlyList<int> gaps, int perGap)
    {
        var starts = Enumerable.Range(0, gaps.Count + 1).Select(i => (i * size) + gaps.Take(i).Sum()).ToArray();
        var lanes = Enumerable.Range(1, perGap).ToArray();
        var through = from start in starts
                      from side in Enumerable.Range(-1, 3)
                      select start + (size / 2) + (side * (size / 4));
        var between = from gap in gaps.Index()
                      from lane in lanes
                      select starts[gap.Index] + size + (gap.Item * lane / (perGap + 1));
        var around = lanes.SelectMany(lane => new[] { -lane * Margin, starts[^1] + size + (lane * Margin) });
        return new GridTracks(starts, [.. through.Concat(between).Concat(around).Order()]);
    }
}
