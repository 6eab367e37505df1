using System.Collections.Immutable;
using System.Runtime.CompilerServices;
using Interview.Simulation.Traces;

namespace Interview.Simulation.Clusters;

/// <summary>Records cluster activity as trace events, for both the timed and untimed drivers.</summary>
internal sealed class ClusterTraceWriter<TState, TMessage>
    where TState : IEquatable<TState>
    where TMessage : IEquatable<TMessage>
{
    private readonly ClusterDescriber<TState, TMessage> _describer;
    private readonly List<StateChange>[] _variables;
    private readonly long[] _openOperations;
    private readonly List<StateChange> _changes = [];
    private List<StateChange> _nextVariables = [];

    public ClusterTraceWriter(ClusterDescriber<TState, TMessage> describer, int processes)
    {
        _describer = describer;
        _openOperations = new long[processes];
        _variables = new List<StateChange>[processes];
        Trace = new TraceBuilder([.. Enumerable.Range(0, processes).Select(describer.Node.Lane)]);
    }

    private ClusterTraceWriter(ClusterTraceWriter<TState, TMessage> other)
    {
        _describer = other._describer;
        _openOperations = [.. other._openOperations];
        Trace = other.Trace.Copy();
        _variables = Array.ConvertAll(other._variables, variables => new List<StateChange>(variables));
    }

    public TraceBuilder Trace { get; }

    public ClusterTraceWriter<TState, TMessage> Copy() => new(this);

    /// <summary>Records a process's first start, unless it exposes no variables.</summary>
    public void Start(int process, in TState state)
    {
        _variables[process] = [];
        _describer.Node.Describe(process, state, _variables[process]);
        if (_variables[process].Count > 0)
        {
            Trace.Add(
                process,
                TraceEventKind.Local,
                Sentence($"{_describer.Lane(process)} starts"),
                [.. _variables[process]]);
            Trace.MarkRoutine();
        }
    }

    public void Receive(int process, int from, in TMessage message, int sending, in TState before, in TState after) =>
        Trace.Receive(
            process,
            sending,
            Sentence(
                $"{_describer.Lane(process)} gets {_describer.Node.Describe(message)} from {_describer.Lane(from)}"),
            Changes(process, before, after));

    public void Timer(int process, int timer, in TState before, in TState after) => Trace.Add(
        process,
        TraceEventKind.Timer,
        Sentence($"{_describer.Node.DescribeFiring(timer, _describer.Lane(process))}"),
        Changes(process, before, after));

    public void Restart(int process, in TState before, in TState after) => Trace.Add(
        process,
        TraceEventKind.Restart,
        Sentence($"{_describer.Lane(process)} restarts with its persisted state"),
        Changes(process, before, after));

    public void Drop(int process, int from, in TMessage message, int sending) => Trace.Drop(
        process,
        sending,
        Sentence(
            $"{_describer.Node.Describe(message)} from {_describer.Lane(from)} to {_describer.Lane(process)} is lost"));

    // Sentence takes only an interpolated string, so the text is wrapped in one.
    public void AddEvent(int process, TraceEventKind kind, string text) =>
        Trace.Add(process, kind, Sentence($"{text}"));

    /// <summary>Records a step's invocations, returns, and notes. The caller records its messages.</summary>
    public void Effects(int process, Effects<TMessage> effects)
    {
        foreach (var clientEvent in effects.ClientSpan)
        {
            AddClientEvent(process, clientEvent);
        }

        for (var i = 0; i < effects.NoteSpan.Length; i++)
        {
            Trace.Add(process, TraceEventKind.Local, effects.NoteSpan[i]);
            if (effects.NamedNote is { } note && note.Index == i)
            {
                Trace.Name(note.Name);
            }
        }
    }

    /// <summary>Records a send event.</summary>
    /// <returns>The event index, for use as the receive event's cause.</returns>
    public int Send(int process, int to, in TMessage message)
    {
        var sender = _describer.Lane(process);
        var sentence = new BroadcastSentence(
            $"{char.ToUpperInvariant(sender[0])}{sender.AsSpan(1)} sends {_describer.Node.Describe(message)} to");
        var sending = Trace.Add(process, TraceEventKind.Send, sentence.Format(_describer.Lane(to)));
        Trace.SetData(message);
        Trace.SetMessage(new OutgoingMessage(to) { Label = _describer.Node.Label(message), Broadcast = sentence });

        // A story can point at the event by its recipient, even if the message never arrives.
        Trace.Name($"sends to {_describer.Node.Lane(to).Id}");
        return sending;
    }

    /// <summary>Capitalizes the text and appends a period.</summary>
    private static string Sentence(ref DefaultInterpolatedStringHandler text)
    {
        text.AppendLiteral(".");
        var sentence = text.ToStringAndClear();
        var first = char.ToUpperInvariant(sentence[0]);
        return first == sentence[0] ? sentence : $"{first}{sentence.AsSpan(1)}";
    }

    private void AddClientEvent(int process, ClientEvent clientEvent)
    {
        if (!clientEvent.IsReturn)
        {
            _openOperations[process] = clientEvent.Value;
        }

        var operation = _describer.Node.DescribeOperation(_openOperations[process]);
        if (clientEvent.IsReturn)
        {
            var result = _describer.Node.DescribeResult(_openOperations[process], clientEvent.Value);
            AddEvent(process, TraceEventKind.Return, $"{_describer.Lane(process)} gets {result} for {operation}");
        }
        else
        {
            AddEvent(process, TraceEventKind.Invoke, $"{_describer.Lane(process)} begins {operation}");
        }
    }

    /// <summary>Returns the changed variables. A protocol always lists the same variables in the same order.</summary>
    /// <remarks>Each process's variables are cached, so each state is described only once.</remarks>
    private ImmutableArray<StateChange> Changes(int process, in TState before, in TState after)
    {
        if (before.Equals(after))
        {
            return [];
        }

        var previous = _variables[process];
        _nextVariables.Clear();
        _changes.Clear();
        _describer.Node.Describe(process, after, _nextVariables);
        for (var i = 0; i < _nextVariables.Count; i++)
        {
            if (i >= previous.Count || _nextVariables[i] != previous[i])
            {
                _changes.Add(_nextVariables[i]);
            }
        }

        // Swap the two lists, so that the old one is reused for the next step.
        _variables[process] = _nextVariables;
        _nextVariables = previous;
        return [.. _changes];
    }
}
