namespace Interview.Web.Components.Kit.Charts;

/// <summary>One line of a chart in words: where it begins, its peak and where it ends.</summary>
internal sealed class SeriesText
{
    private readonly LinePlot _plot;
    private readonly string _name;
    private readonly (double At, double Value)[] _points;

    public SeriesText(LinePlot plot, Series series)
    {
        _plot = plot;
        _name = series.Name;
        _points =
        [
            .. plot.At.Zip(series.Values).Where(point => point.Second is not null)
                .Select(point => (point.First, point.Second!.Value)),
        ];
    }

    /// <summary>The course of the line as a sentence.</summary>
    public string Course
    {
        get
        {
            if (_points.Length == 0)
            {
                return $"{_name}: none.";
            }

            var (first, last) = (_points[0], _points[^1]);
            var (peak, low) = (_points.MaxBy(point => point.Value), _points.MinBy(point => point.Value));
            var (rises, falls) =
                (peak.Value > Math.Max(first.Value, last.Value), low.Value < Math.Min(first.Value, last.Value));
            return (rises, falls) switch
            {
                _ when peak.Value == low.Value => $"{_name} is {Y(first.Value)} throughout.",
                (true, _) => $"{_name} starts at {Y(first.Value)}, peaks at {Point(peak)}, and ends at "
                    + $"{Point(last)}.",
                (_, true) => $"{_name} starts at {Y(first.Value)}, dips to {Point(low)}, and ends at "
                    + $"{Point(last)}.",
                _ => Slope(first, last),
            };
        }
    }

    /// <summary>A line whose ends are its highest and its lowest place.</summary>
    private string Slope((double At, double Value) first, (double At, double Value) last)
    {
        var settled = Array.FindLastIndex(_points, point => point.Value != last.Value) + 1;
        var stays = settled < _points.Length - 1 ? " and stays there" : string.Empty;
        return $"{_name} {(last.Value > first.Value ? "rises" : "falls")} from {Point(first)} to "
            + $"{Point(_points[settled])}{stays}.";
    }

    private string Y(double value) => _plot.Y.Text(value);

    private string Point((double At, double Value) point) => $"{Y(point.Value)} at {_plot.X.Place(point.At)}";
}
