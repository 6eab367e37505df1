using System.Collections.Immutable;
using Interview.Simulation.Traces;

namespace Interview.Playback.SpaceTime;

/// <summary>The parts of a space-time diagram that don't change during playback.</summary>
public sealed class SpaceTimeDrawing
{
    private const double NameHeight = 28;
    private const double RoleLineHeight = 14;
    private const double PartitionInset = 4;

    private readonly Trace _trace;
    private readonly SentenceColumn _column;

    public SpaceTimeDrawing(Trace trace, SpaceTimeStyle look)
    {
        _trace = trace;
        _column = new SentenceColumn(trace, look);
        Look = look;
        var scale = SpaceTimeScale.CreateOptions(trace, _column.Width);
        Layout = SpaceTimeLayout.Of(trace, scale);
        LanesWidth = scale.LaneDistance * trace.Lanes.Length;
        Heads = LaneHeader.CreateAll(trace, Layout, scale.LaneDistance);
    }

    /// <summary>The diagram's display options.</summary>
    public SpaceTimeStyle Look { get; }

    /// <summary>The positions of the lanes, events, and arrows.</summary>
    public SpaceTimeLayout Layout { get; }

    /// <summary>The lane headers.</summary>
    public ImmutableArray<LaneHeader> Heads { get; }

    /// <summary>The height of the lane headers.</summary>
    public double HeadsHeight => NameHeight + (RoleLineHeight * Heads.Max(head => head.Role.Length));

    /// <summary>The total width of the lanes, where the text column begins.</summary>
    public double LanesWidth { get; }

    /// <summary>Builds the SVG paths of the message arrows.</summary>
    public MessagePaths BuildMessagePaths() => new(Layout.Arrows);

    /// <summary>The event marks, with one path per kind.</summary>
    public IEnumerable<(EventMark Mark, string Path)> BuildMarkPaths() =>
        from entry in _trace.Events.Index()
        let mark = EventMark.Of(entry.Item.Kind)
        where mark is not null
        group entry.Index by mark into indexes
        let shapes = indexes.Select(index => new SvgPath().AddShape(Layout.Events[index], indexes.Key.Shape))
        select (indexes.Key, string.Concat(shapes));

    /// <summary>The markup shown next to the events.</summary>
    public string RenderSentenceSvg() => _column.Render(Layout);

    /// <summary>Builds the SVG path of the lane lines.</summary>
    public string BuildLanePath() =>
        string.Concat(Layout.Lanes.Select(line => new SvgPath().AddLine(line.Start, line.End)));

    /// <summary>The spans in which lanes are down or paused.</summary>
    /// <param name="kind">A crash or a pause.</param>
    public string BuildSpanPath(TraceEventKind kind) => string.Concat(
        from span in Layout.Spans
        where span.Kind == kind
        select new SvgPath().AddLine(span.Start, span.End));

    /// <summary>The periods when links are cut, across all lanes.</summary>
    public string BuildPartitionPath() => string.Concat(
        from span in Layout.Spans
        where span.Kind == TraceEventKind.Partition
        select new SvgPath().AddRectangle(
            new Point(PartitionInset, span.Start.Y), new Point(LanesWidth - PartitionInset, span.End.Y)));

    /// <summary>The vertical center of an event's row.</summary>
    /// <param name="index">The index of the event; -1 for the time before the first.</param>
    internal double GetRowY(int index) => index < 0 ? 0 : Layout.Events[Math.Min(index, Layout.Events.Length - 1)].Y;

    /// <summary>The position between an event and the next one.</summary>
    /// <param name="index">The index of the event; -1 for the time before the first.</param>
    public double GetYAfter(int index) => GetRowY(index) + (SpaceTimeScale.MinRowHeight / 2);

    /// <summary>The messages that are in flight after an event: each is a short line with an open end.</summary>
    /// <param name="current">The index of the event; null for the end.</param>
    public IEnumerable<(string Line, Point End)> ListInFlight(int? current) =>
        from arrow in Layout.Arrows
        where arrow.Fate == MessageFate.UnderWay && arrow.Sending <= (current ?? int.MaxValue)
        let start = Layout.Events[arrow.Sending]
        let end = new Point(start.X + SpaceTimeScale.MinRowHeight, start.Y + (SpaceTimeScale.MinRowHeight / 2))
        select (new SvgPath().AddLine(start, end).ToString(), end);
}
