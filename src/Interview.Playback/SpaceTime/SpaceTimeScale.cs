using Interview.Simulation.Traces;

namespace Interview.Playback.SpaceTime;

/// <summary>Chooses a diagram's spacing for a trace, in CSS pixels.</summary>
internal static class SpaceTimeScale
{
    /// <summary>The minimum distance between events, since each row is a touch or click target.</summary>
    public const double MinRowHeight = 24;

    private const double LanesWidth = 400;
    private const double MinLaneWidth = 64;
    private const double MaxLaneWidth = 112;
    private const double MaxHeaderWidth = 160;
    private const double CharWidth = 7.4;
    private const double MicrosecondsInSecond = 1_000_000;

    /// <summary>
    /// Creates the layout options. Fewer lanes are spaced wider, and elapsed time adds at most 50% to the rows' height.
    /// </summary>
    public static SpaceTimeOptions CreateOptions(Trace trace, double labelWidth)
    {
        var times = trace.Events.Select(traceEvent => traceEvent.AtMicroseconds).OfType<long>().ToArray();
        var seconds = times.Length == 0 ? 0 : (times.Max() - times.Min()) / MicrosecondsInSecond;
        return new SpaceTimeOptions
        {
            LaneDistance = Math.Max(
                Math.Clamp(LanesWidth / trace.Lanes.Length, MinLaneWidth, MaxLaneWidth), MeasureHeader(trace)),
            EventDistance = MinRowHeight,
            SecondLength = seconds > 0 ? trace.Events.Length * MinRowHeight / 2 / seconds : 0,
            LabelHeight = MinRowHeight,
            LabelWidth = Math.Max(1, labelWidth),
        };
    }

    /// <summary>The width of the longest word in a lane header, since words don't wrap.</summary>
    private static double MeasureHeader(Trace trace)
    {
        var words = trace.Lanes.SelectMany(lane => lane.Role.Split(' ').Append(lane.Id));
        return Math.Min(MaxHeaderWidth, words.Select(word => word.Length * CharWidth).DefaultIfEmpty().Max());
    }
}
