using System.Collections.Immutable;
using System.Runtime.InteropServices;

namespace Interview.Simulation.Traces;

/// <summary>The geometry of a space-time diagram, ready to render.</summary>
/// <param name="Width">The width of the diagram, in the unit of the options.</param>
/// <param name="Height">The height of the diagram.</param>
/// <param name="Lanes">The line of each process, in the order of the trace.</param>
/// <param name="Events">The point of each event, in the order of the trace.</param>
/// <param name="Arrows">The messages in order of arrival or loss, followed by those still in flight.</param>
/// <param name="Spans">The periods in which processes were down or paused and links were cut.</param>
/// <param name="Labels">A box for the sentence of each event, in the order of the trace; no two overlap.</param>
/// <remarks>
/// L. Lamport, "Time, Clocks, and the Ordering of Events in a Distributed System", CACM 21(7), 1978, figure 1. Each
/// event has its own row (or column), so labels can't overlap.
/// </remarks>
public sealed record SpaceTimeLayout(
    double Width,
    double Height,
    ImmutableArray<LaneLine> Lanes,
    ImmutableArray<Point> Events,
    ImmutableArray<MessageArrow> Arrows,
    ImmutableArray<StateSpan> Spans,
    ImmutableArray<LabelBox> Labels)
{
    /// <summary>Computes the layout of a trace.</summary>
    /// <param name="options">The spacing and direction, or null for the defaults.</param>
    public static SpaceTimeLayout Of(Trace trace, SpaceTimeOptions? options = null) =>
        new SpaceTimePlan(trace, options ?? new SpaceTimeOptions()).Layout();
}

/// <summary>The spacing and direction of a space-time diagram, in drawing units such as pixels.</summary>
public sealed record SpaceTimeOptions
{
    /// <summary>Whether time goes from left to right; otherwise it goes down.</summary>
    public bool IsTimeToTheRight { get; init; }

    /// <summary>The distance between adjacent lanes; greater than 0.</summary>
    public double LaneDistance { get; init; } = 100;

    /// <summary>The minimum distance between events (exact in untimed traces); greater than 0.</summary>
    public double EventDistance { get; init; } = 24;

    /// <summary>The length of one second on the time axis of a timed trace; at least 0.</summary>
    public double SecondLength { get; init; } = 24;

    /// <summary>The width of a label; more than 0.</summary>
    public double LabelWidth { get; init; } = 400;

    /// <summary>The height of a label, more than 0 and at most <see cref="EventDistance"/>.</summary>
    public double LabelHeight { get; init; } = 20;
}

/// <summary>A point; x grows to the right and y down.</summary>
/// <param name="X">The distance from the left edge.</param>
/// <param name="Y">The distance from the top edge.</param>
[StructLayout(LayoutKind.Auto)]
public readonly record struct Point(double X, double Y);

/// <summary>The timeline of one process in a space-time diagram.</summary>
/// <param name="Lane">The index of the lane.</param>
/// <param name="Start">The start point.</param>
/// <param name="End">The end point.</param>
public sealed record LaneLine(int Lane, Point Start, Point End);

/// <summary>The arrow that represents a message in a space-time diagram.</summary>
/// <param name="Sending">The index of the send event.</param>
/// <param name="Receipt">The index of the receive or drop event, or null if the message is in flight.</param>
/// <param name="Start">The start point.</param>
/// <param name="End">
/// The end point: the receive event, or short of the lane if the message is lost or in flight.
/// </param>
/// <param name="Fate">Whether a message was received, was lost, or is still in flight.</param>
public sealed record MessageArrow(int Sending, int? Receipt, Point Start, Point End, MessageFate Fate);

/// <summary>Whether a message was received, was lost, or is still in flight.</summary>
public enum MessageFate
{
    /// <summary>The message was received. Drawn with an arrowhead.</summary>
    Received,

    /// <summary>The message was lost. Drawn with a cross.</summary>
    Lost,

    /// <summary>The message is still in flight when the trace ends. Drawn with an open end.</summary>
    UnderWay,
}

/// <summary>The area of a diagram that covers a crash, pause, or network partition.</summary>
/// <param name="Kind">The kind of the event that began it: a crash, a pause or a partition.</param>
/// <param name="Lane">The lane index, or null for a partition, which spans all lanes.</param>
/// <param name="First">The index of the event that began it.</param>
/// <param name="Last">The index of the event that ended the span, or null if the trace ends first.</param>
/// <param name="Start">A corner: the lane, or the first lane, at the beginning.</param>
/// <param name="End">The opposite corner: the lane, or the last lane, at the end.</param>
public sealed record StateSpan(TraceEventKind Kind, int? Lane, int First, int? Last, Point Start, Point End);

/// <summary>The bounding box of an event's label.</summary>
/// <param name="Event">The index of the event.</param>
/// <param name="TopLeft">The top-left corner.</param>
public sealed record LabelBox(int Event, Point TopLeft, double Width, double Height);
