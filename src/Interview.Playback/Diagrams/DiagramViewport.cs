namespace Interview.Playback.Diagrams;

/// <summary>The space available for a diagram's layout, in pixels.</summary>
/// <param name="Columns">How many parts fit side by side.</param>
/// <param name="PartWidth">How wide a part is, unless its words need more.</param>
/// <param name="ColumnGap">The minimum gap between columns.</param>
/// <param name="RowGap">The minimum gap between rows.</param>
public sealed record DiagramViewport(int Columns, int PartWidth, int ColumnGap, int RowGap)
{
    /// <summary>Half a laptop's screen: requests go from left to right.</summary>
    public static DiagramViewport Wide { get; } = new(4, 112, 44, 60);

    /// <summary>A phone or a card: requests go down.</summary>
    public static DiagramViewport Narrow { get; } = new(3, 98, 28, 38);

    /// <summary>Whether there's room for labels between the columns.</summary>
    public bool IsWide => this == Wide;
}
