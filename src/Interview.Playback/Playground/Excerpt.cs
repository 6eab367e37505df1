namespace Interview.Playback.Playground;

/// <summary>The part of a long history or log that a page shows.</summary>
/// <param name="First">The zero-based index of the first item.</param>
/// <param name="Size">The maximum number of items in the excerpt.</param>
/// <param name="Total">The number of items in the full history or log.</param>
public sealed record Excerpt(int First, int Size, int Total)
{
    /// <summary>The number of items in the excerpt.</summary>
    public int Count => Math.Min(Size, Total - First);

    /// <summary>Whether the excerpt contains every item.</summary>
    public bool IsWhole => Count == Total;

    /// <summary>Whether the excerpt includes the last item.</summary>
    public bool IsLast => First + Count == Total;

    /// <summary>Creates the excerpt that starts at a one-based position, or covers everything if it all fits.</summary>
    internal static Excerpt From(int number, int size, int total) =>
        new(total <= size ? 0 : Math.Clamp(number, 1, total) - 1, size, total);
}
