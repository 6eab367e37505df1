using System.Collections.Immutable;
using Interview.Simulation.Traces;

namespace Interview.Simulation.Kernel.Commands;

/// <summary>Writes a run's trace, matching receives to sends by message name and tracking state changes.</summary>
/// <param name="lanes">The processes.</param>
/// <remarks>Each event includes the variables of its process that changed since they were last recorded.</remarks>
internal sealed class TraceWriter(ImmutableArray<Lane> lanes)
{
    private readonly TraceBuilder _trace = new(lanes);
    private readonly Dictionary<string, int> _sendEvents = [with(StringComparer.Ordinal)];
    private readonly Dictionary<(int Lane, string Variable), string> _recordedValues = [];
    private readonly bool[] _hasEvents = new bool[lanes.Length];
    private Func<int, IEnumerable<StateChange>> _getVariables = _ => [];
    private int _lastEventLane;

    /// <summary>Adds an event other than a receive or drop.</summary>
    /// <param name="lane">The process index.</param>
    /// <param name="text">What happened, as a sentence.</param>
    public void AddEvent(int lane, TraceEventKind kind, string text)
    {
        _trace.Add(lane, kind, text, Changes(lane));
        _lastEventLane = lane;
    }

    /// <summary>Adds a local event.</summary>
    /// <param name="lane">The process index.</param>
    /// <param name="text">What happened, as a sentence.</param>
    public void AddEvent(int lane, string text) => AddEvent(lane, TraceEventKind.Local, text);

    /// <summary>Adds a send event.</summary>
    /// <param name="from">The sender's process index.</param>
    /// <param name="to">The recipient's process index.</param>
    /// <param name="message">
    /// The name that identifies the message. A later message with the same name replaces it.
    /// </param>
    /// <param name="text">What happened, as a sentence.</param>
    public void Send(int from, int to, string message, string text)
    {
        _sendEvents[message] = _trace.Add(from, TraceEventKind.Send, text, Changes(from));
        _trace.SetMessage(new OutgoingMessage(to));
        _lastEventLane = from;
    }

    /// <summary>Adds the send event for one copy of a message that goes to several processes.</summary>
    public void Send(int from, int to, string message, BroadcastSentence sentence)
    {
        Send(from, to, message, sentence.Format(lanes[to].Id));
        _trace.SetMessage(new OutgoingMessage(to) { Broadcast = sentence });
    }

    /// <summary>Adds a send event that repeats a lost message, with the same label and data.</summary>
    public void Resend(int from, string message, string text)
    {
        _sendEvents[message] = _trace.Resend(_sendEvents[message], text, Changes(from));
        _lastEventLane = from;
    }

    /// <summary>Adds a receive event.</summary>
    /// <param name="lane">The recipient's process index.</param>
    /// <param name="message">The name of the message.</param>
    /// <param name="text">What happened, as a sentence.</param>
    public void Receive(int lane, string message, string text)
    {
        _trace.Receive(lane, _sendEvents[message], text, Changes(lane));
        _lastEventLane = lane;
    }

    /// <summary>Adds a drop event.</summary>
    /// <param name="lane">The recipient's process index.</param>
    /// <param name="message">The name of the message.</param>
    /// <param name="text">What happened, as a sentence.</param>
    public void Drop(int lane, string message, string text)
    {
        _trace.Drop(lane, _sendEvents[message], text);
        _lastEventLane = lane;
    }

    /// <summary>Adds the drop event for one copy of a message that went to several processes.</summary>
    public void Drop(int lane, string message, BroadcastSentence sentence)
    {
        Drop(lane, message, sentence.Format(lanes[lane].Id));
        _trace.SetMessage(new OutgoingMessage(lane) { Broadcast = sentence });
    }

    /// <summary>Adds a send event followed immediately by its receive event.</summary>
    /// <param name="from">The sender's process index.</param>
    /// <param name="to">The recipient's process index.</param>
    /// <param name="sends">The text of the send event.</param>
    /// <param name="receives">The text of the receive event.</param>
    /// <param name="label">A few words for the message's arrow.</param>
    public void Exchange(int from, int to, string sends, string receives, string label = "")
    {
        Send(from, to, string.Empty, sends);
        SetMessageLabel(label);
        Receive(to, string.Empty, receives);
    }

    /// <summary>Adds a request and its response. The caller's state changes are recorded with the response.</summary>
    /// <param name="from">The sender's process index.</param>
    /// <param name="to">The recipient's process index.</param>
    /// <param name="texts">The texts for sending and receiving the request, and then the response.</param>
    /// <param name="label">A few words for the request's arrow.</param>
    public void Call(
        int from, int to, (string Asks, string Gets, string Answers, string Learns) texts, string label = "")
    {
        var request = _trace.Add(from, TraceEventKind.Send, texts.Asks);
        _trace.SetMessage(new OutgoingMessage(to) { Label = label });
        _trace.Receive(to, request, texts.Gets, Changes(to));
        var answer = _trace.Add(to, TraceEventKind.Send, texts.Answers);
        _trace.Receive(from, answer, texts.Learns, Changes(from));
        _lastEventLane = from;
    }

    /// <inheritdoc cref="TraceBuilder.SetData"/>
    public void SetData(object data) => _trace.SetData(data);

    /// <inheritdoc cref="TraceBuilder.SetMessageData"/>
    public void SetMessageData(object data) => _trace.SetMessageData(data);

    /// <inheritdoc cref="TraceBuilder.SetMessageLabel"/>
    public void SetMessageLabel(string label) => _trace.SetMessageLabel(label);

    /// <inheritdoc cref="TraceBuilder.MarkRoutine"/>
    public void MarkRoutine() => _trace.MarkRoutine();

    /// <summary>Returns the trace recorded so far.</summary>
    public Trace Build() => _trace.Build();

    /// <summary>Sets the time and resulting state for subsequent events.</summary>
    internal void SetState(long? atMicroseconds, Func<int, IEnumerable<StateChange>> shown)
    {
        _trace.AtMicroseconds = atMicroseconds;
        _getVariables = shown;
    }

    /// <summary>Adds a violation on the last event's lane.</summary>
    internal void AddViolation(string breach) => _trace.Add(_lastEventLane, TraceEventKind.Violation, breach);

    /// <summary>Whether every process that has events has also recorded all of its state changes.</summary>
    internal bool IsComplete() =>
        Enumerable.Range(0, lanes.Length).All(lane => !_hasEvents[lane] || !UnrecordedChanges(lane).Any());

    private ImmutableArray<StateChange> Changes(int lane)
    {
        var changes = UnrecordedChanges(lane).ToImmutableArray();
        _hasEvents[lane] = true;
        foreach (var change in changes)
        {
            _recordedValues[(lane, change.Variable)] = change.Value;
        }

        return changes;
    }

    private IEnumerable<StateChange> UnrecordedChanges(int lane) => _getVariables(lane)
        .Where(change =>
            !_recordedValues.TryGetValue((lane, change.Variable), out var recorded) || recorded != change.Value);
}
