using System.Collections.Immutable;
using System.Runtime.InteropServices;

namespace Interview.Simulation.Traces;

/// <summary>Builds a trace one event at a time, maintaining vector clocks.</summary>
/// <remarks>F. Mattern, "Virtual Time and Global States of Distributed Systems", 1989, section 4.</remarks>
public sealed class TraceBuilder
{
    private readonly ImmutableArray<Lane> _lanes;
    private readonly ImmutableArray<TraceEvent>.Builder _events = ImmutableArray.CreateBuilder<TraceEvent>();
    private readonly ImmutableArray<int>[] _clocks;

    /// <summary>Starts an empty trace.</summary>
    /// <param name="lanes">The processes; at least one.</param>
    public TraceBuilder(ImmutableArray<Lane> lanes)
    {
        _lanes = lanes;
        _clocks = new ImmutableArray<int>[lanes.Length];
        Array.Fill(_clocks, [.. new int[lanes.Length]]);
    }

    /// <summary>The virtual time of subsequent events, in microseconds, or null in an untimed run.</summary>
    public long? AtMicroseconds { get; set; }

    private int LastSend => _events[^1].Cause ?? (_events.Count - 1);

    /// <summary>Adds an event other than a message receive or drop.</summary>
    /// <param name="lane">The index of the lane.</param>
    /// <param name="kind">The event kind. Receives and drops have their own methods.</param>
    /// <param name="text">What happened, as a sentence.</param>
    /// <param name="changes">The lane's state variables that the event changes.</param>
    /// <returns>The index of the event, for use as a later event's cause.</returns>
    /// <exception cref="ArgumentException">The kind is a receive or drop, which requires a send event.</exception>
    public int Add(int lane, TraceEventKind kind, string text, params ImmutableArray<StateChange> changes)
    {
        if (kind is TraceEventKind.Receive or TraceEventKind.Drop)
        {
            throw new ArgumentException(
                $"{kind} needs a send event: use {nameof(Receive)} or {nameof(Drop)}.",
                nameof(kind));
        }

        return Add(lane, kind, text, cause: null, receivedClock: [], changes);
    }

    /// <summary>Adds a receive event for a previously sent message.</summary>
    /// <param name="lane">The index of the lane that receives.</param>
    /// <param name="sending">The index of the event that sent the message.</param>
    /// <param name="text">What happened, as a sentence.</param>
    /// <param name="changes">The lane's state variables that the event changes.</param>
    /// <returns>The index of the event.</returns>
    /// <exception cref="ArgumentOutOfRangeException">The index doesn't refer to an earlier send event.</exception>
    public int Receive(int lane, int sending, string text, params ImmutableArray<StateChange> changes) =>
        Add(lane, TraceEventKind.Receive, text, sending, GetSendEvent(sending).Stamp.AsSpan(), changes);

    /// <summary>Adds a drop event for a lost message. The recipient's clock doesn't change.</summary>
    /// <param name="lane">The lane index of the intended recipient.</param>
    /// <param name="sending">The index of the event that sent the message.</param>
    /// <param name="text">What happened, as a sentence.</param>
    /// <returns>The index of the event.</returns>
    /// <exception cref="ArgumentOutOfRangeException">The index doesn't refer to an earlier send event.</exception>
    public int Drop(int lane, int sending, string text)
    {
        GetSendEvent(sending);
        _events.Add(new TraceEvent(lane, TraceEventKind.Drop, text, sending, _clocks[lane])
        {
            AtMicroseconds = AtMicroseconds,
        });
        return _events.Count - 1;
    }

    /// <summary>Returns an independent copy of this builder, for forking a run.</summary>
    public TraceBuilder Copy()
    {
        var copy = new TraceBuilder(_lanes) { AtMicroseconds = AtMicroseconds };
        copy._events.AddRange(_events);
        _clocks.CopyTo(copy._clocks, 0);
        return copy;
    }

    /// <summary>Returns a trace of the events added so far.</summary>
    public Trace Build() => new(_lanes, _events.ToImmutable());

    /// <summary>Gives the latest event its <see cref="TraceEvent.Name"/>.</summary>
    internal void Name(string? name) => _events[^1] = _events[^1] with { Name = name };

    /// <summary>Sets the latest event's <see cref="TraceEvent.Data"/>.</summary>
    internal void SetData(object? data) => _events[^1] = _events[^1] with { Data = data };

    /// <summary>Attaches data to the send event of the message that the last event sent or received.</summary>
    internal void SetMessageData(object data) => _events[LastSend] = _events[LastSend] with { Data = data };

    /// <summary>Sets the <see cref="TraceEvent.Message"/> of the last event.</summary>
    internal void SetMessage(OutgoingMessage message) => _events[^1] = _events[^1] with { Message = message };

    /// <summary>Labels the message that the last event sent or received.</summary>
    internal void SetMessageLabel(string label)
    {
        var send = _events[LastSend];
        var message = send.Message ?? new OutgoingMessage(To: _events[^1].Lane);
        _events[LastSend] = send with { Message = message with { Label = label } };
    }

    /// <summary>Sends the message of an earlier send event again.</summary>
    internal int Resend(int sending, string text, ImmutableArray<StateChange> changes)
    {
        var original = GetSendEvent(sending);
        var index = Add(original.Lane, TraceEventKind.Send, text, changes);
        _events[index] = _events[index] with { Data = original.Data, Message = original.Message };
        return index;
    }

    /// <summary>Marks the last event as <see cref="TraceEvent.IsRoutine"/>.</summary>
    internal void MarkRoutine() => _events[^1] = _events[^1] with { IsRoutine = true };

    private TraceEvent GetSendEvent(int sending)
    {
        if (sending < 0 || sending >= _events.Count || _events[sending].Kind != TraceEventKind.Send)
        {
            throw new ArgumentOutOfRangeException(nameof(sending), sending, "The cause must be an earlier send event.");
        }

        return _events[sending];
    }

    private int Add(
        int lane,
        TraceEventKind kind,
        string text,
        int? cause,
        ReadOnlySpan<int> receivedClock,
        ImmutableArray<StateChange> changes)
    {
        Tick(lane, receivedClock);
        _events.Add(new TraceEvent(lane, kind, text, cause, _clocks[lane])
        {
            Changes = changes,
            AtMicroseconds = AtMicroseconds,
        });
        return _events.Count - 1;
    }

    /// <summary>Merges a received clock into the lane's clock, then increments the lane's own entry.</summary>
    private void Tick(int lane, ReadOnlySpan<int> receivedClock)
    {
        var clock = _clocks[lane].AsSpan().ToArray();
        for (var i = 0; i < receivedClock.Length; i++)
        {
            clock[i] = Math.Max(clock[i], receivedClock[i]);
        }

        clock[lane]++;
        _clocks[lane] = ImmutableCollectionsMarshal.AsImmutableArray(clock);
    }
}
