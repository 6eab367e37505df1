namespace Interview.Playback.Drawing;

/// <summary>Growing columns, compared with a limit and with their average.</summary>
/// <param name="Title">The quantity that the column heights represent.</param>
/// <param name="Limit">Each column's capacity.</param>
/// <param name="LimitText">The label of the limit line.</param>
/// <param name="Columns">The columns, from left to right.</param>
internal sealed record BarsScene(
    string Title, double Limit, string LimitText, IReadOnlyList<BarsScene.Column> Columns)
    : StageScene
{
    public override string Kind => "bars";

    /// <summary>The average of the quantity, which is drawn as a second line.</summary>
    public required double Average { get; init; }

    /// <summary>The label of the average line.</summary>
    public required string AverageText { get; init; }

    /// <summary>A stacked column, with its segments from bottom to top.</summary>
    internal sealed record Column(params IReadOnlyList<BarSegment> Parts)
    {
        /// <summary>The lines of the caption below the column.</summary>
        public IReadOnlyList<string>? Name { get; init; }

        /// <summary>The label shown above the column once it has grown.</summary>
        public string? Label { get; init; }
    }

    /// <summary>A segment of a column, which grows between two times.</summary>
    internal sealed record BarSegment(double Value)
    {
        /// <summary>
        /// The time when growth starts. Defaults to 0. Defaults are omitted from the JSON, which can have over a
        /// hundred segments.
        /// </summary>
        public double? From { get; init; }

        /// <summary>The time when growth ends. Defaults to 1.</summary>
        public double? To { get; init; }

        /// <summary>The color index. Defaults to 0.</summary>
        public int? Hue { get; init; }
    }
}
