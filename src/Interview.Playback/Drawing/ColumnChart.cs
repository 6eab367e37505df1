namespace Interview.Playback.Drawing;

/// <summary>A chart that compares the current setting with others. By default, it's small, below a cluster.</summary>
internal sealed record ColumnChart(string Caption, IReadOnlyList<ColumnChart.Column> Columns)
{
    /// <summary>Whether the result shows the chart instead of the cluster.</summary>
    public bool? FillsStage { get; init; }

    /// <summary>What the columns' labels mean.</summary>
    public string? AxisLabel { get; init; }

    internal sealed record Column(string Label, double Value, string ValueText, bool IsCurrent)
    {
        /// <summary>Makes the column green or red, in a chart that has a target.</summary>
        public bool? MeetsTarget { get; init; }
    }
}
