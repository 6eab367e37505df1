namespace Interview.Simulation.Traces;

/// <summary>Computes a layout; "along" is the distance in time, "across" the distance over the lanes.</summary>
internal sealed class SpaceTimePlan
{
    private const double MicrosecondsInSecond = 1_000_000;

    /// <summary>The fraction of the distance to the target lane at which a lost message's arrow stops.</summary>
    private const double LostArrowFraction = .75;

    private readonly Trace _trace;
    private readonly SpaceTimeOptions _options;
    private readonly double[] _along;
    private readonly double _end;

    public SpaceTimePlan(Trace trace, SpaceTimeOptions options)
    {
        var areLengthsValid = options is { LaneDistance: > 0, LabelWidth: > 0, LabelHeight: > 0, SecondLength: >= 0 };
        var areOptionsValid = areLengthsValid && options.LabelHeight <= options.EventDistance;
        if (!areOptionsValid)
        {
            throw new ArgumentOutOfRangeException(
                nameof(options),
                options,
                "Distances must be greater than 0, and labels can't be taller than the gap between events.");
        }

        _trace = trace;
        _options = options;
        _along = Along();
        _end = _along.LastOrDefault() + options.EventDistance;
    }

    /// <summary>Where the labels begin, beyond the last lane.</summary>
    private double LabelsAcross => _trace.Lanes.Length * _options.LaneDistance;

    public SpaceTimeLayout Layout()
    {
        var size = _options.IsTimeToTheRight
            ? At(_end + _options.LabelWidth, LabelsAcross + (_trace.Events.Length * _options.LabelHeight))
            : At(_end, LabelsAcross + _options.LabelWidth);
        return new SpaceTimeLayout(
            size.X,
            size.Y,
            [.. Enumerable.Range(0, _trace.Lanes.Length).Select(Line)],
            [.. _trace.Events.Select((_, i) => Place(i))],
            [.. CompletedArrows(), .. InFlightArrows()],
            [.. Spans()],
            [.. _trace.Events.Select((_, i) => Label(i))]);
    }

    /// <summary>Positions events on the time axis by timestamp, keeping the minimum spacing.</summary>
    private double[] Along()
    {
        var along = new double[_trace.Events.Length];
        var first = _trace.Events.FirstOrDefault()?.AtMicroseconds ?? 0;
        for (var i = 0; i < along.Length; i++)
        {
            var min = i == 0 ? _options.EventDistance : along[i - 1] + _options.EventDistance;
            var elapsedSeconds = (_trace.Events[i].AtMicroseconds - first) / MicrosecondsInSecond;
            var offset = (elapsedSeconds * _options.SecondLength) ?? 0;
            along[i] = Math.Max(min, _options.EventDistance + offset);
        }

        return along;
    }

    private double Across(int lane) => (lane + .5) * _options.LaneDistance;

    private LaneLine Line(int lane) => new(lane, At(0, Across(lane)), At(_end, Across(lane)));

    private Point At(double along, double across) =>
        _options.IsTimeToTheRight ? new Point(along, across) : new Point(across, along);

    private Point Place(int index) => At(_along[index], Across(_trace.Events[index].Lane));

    private IEnumerable<MessageArrow> CompletedArrows()
    {
        foreach (var (i, happened) in _trace.Events.Index())
        {
            if (happened is { Kind: TraceEventKind.Receive, Cause: { } sending })
            {
                yield return new MessageArrow(sending, i, Place(sending), Place(i), MessageFate.Received);
            }
            else if (happened is { Kind: TraceEventKind.Drop, Cause: { } lost })
            {
                var from = Across(_trace.Events[lost].Lane);
                var to = Across(happened.Lane);
                var end = At(_along[i], from + ((to - from) * LostArrowFraction));
                yield return new MessageArrow(lost, i, Place(lost), end, MessageFate.Lost);
            }
        }
    }

    /// <summary>
    /// Returns arrows for in-flight messages. Their targets are unknown, so they end near the sender.
    /// </summary>
    private IEnumerable<MessageArrow> InFlightArrows()
    {
        var causeIndexes = _trace.Events.Select(happened => happened.Cause).OfType<int>().ToHashSet();
        return
            from entry in _trace.Events.Index()
            where entry.Item.Kind == TraceEventKind.Send && !causeIndexes.Contains(entry.Index)
            let across = Across(entry.Item.Lane) + (_options.LaneDistance / 4)
            let end = At(_along[entry.Index] + (_options.EventDistance / 2), across)
            select new MessageArrow(entry.Index, null, Place(entry.Index), end, MessageFate.UnderWay);
    }

    private IEnumerable<StateSpan> Spans()
    {
        foreach (var (i, happened) in _trace.Events.Index())
        {
            TraceEventKind? ending = happened.Kind switch
            {
                TraceEventKind.Crash => TraceEventKind.Restart,
                TraceEventKind.Pause => TraceEventKind.Resume,
                TraceEventKind.Partition => TraceEventKind.Heal,
                _ => null,
            };
            if (ending is { } kind)
            {
                yield return Span(i, kind);
            }
        }
    }

    private StateSpan Span(int first, TraceEventKind ending)
    {
        var startEvent = _trace.Events[first];
        int? lane = startEvent.Kind == TraceEventKind.Partition ? null : startEvent.Lane;
        var last = _trace.Events.Index()
            .Where(item => item.Index > first && item.Item.Kind == ending && (lane is null || item.Item.Lane == lane))
            .Select(item => (int?)item.Index)
            .FirstOrDefault();
        var end = last is { } index ? _along[index] : _end;
        return new StateSpan(
            startEvent.Kind,
            lane,
            first,
            last,
            At(_along[first], Across(lane ?? 0)),
            At(end, Across(lane ?? (_trace.Lanes.Length - 1))));
    }

    /// <summary>Places a label beside its event if time runs down; otherwise on its own line below the lanes.</summary>
    private LabelBox Label(int index)
    {
        var corner = _options.IsTimeToTheRight
            ? new Point(_along[index], LabelsAcross + (index * _options.LabelHeight))
            : new Point(LabelsAcross, _along[index] - (_options.LabelHeight / 2));
        return new LabelBox(index, corner, _options.LabelWidth, _options.LabelHeight);
    }
}
