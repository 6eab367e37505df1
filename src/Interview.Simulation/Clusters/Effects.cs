using System.Runtime.CompilerServices;
using System.Runtime.InteropServices;

namespace Interview.Simulation.Clusters;

/// <summary>
/// Collects a process's side effects during one step, such as sends and timers. The driver applies them afterward.
/// </summary>
/// <typeparam name="TMessage">The message type.</typeparam>
/// <remarks>An instance is cleared and reused for each step.</remarks>
public sealed class Effects<TMessage>
{
    private readonly List<(int To, TMessage Message)> _sent = [];
    private readonly List<TimerRequest> _timers = [];
    private readonly List<ClientEvent> _client = [];
    private readonly List<string> _notes = [];

    /// <summary>The messages to send, in order.</summary>
    public IReadOnlyList<(int To, TMessage Message)> Sent => _sent;

    /// <summary>The timers to set and to cancel, in order.</summary>
    public IReadOnlyList<TimerRequest> Timers => _timers;

    /// <summary>The client invocations and returns in this step, in order.</summary>
    public IReadOnlyList<ClientEvent> Client => _client;

    /// <summary>The sentences to add to the trace for this step. They aren't part of the state.</summary>
    public IReadOnlyList<string> Notes => _notes;

    /// <summary>Whether the step has no messages, timer changes, or client events.</summary>
    public bool IsEmpty => _sent.Count + _timers.Count + _client.Count == 0;

    /// <summary>Sends a message.</summary>
    /// <param name="to">The receiver's process index.</param>
    public void Send(int to, TMessage message) => _sent.Add((to, message));

    /// <summary>Starts or resets a timer.</summary>
    /// <param name="timer">The node-defined timer ID.</param>
    /// <param name="shortestMicroseconds">
    /// The minimum delay; at least 0. In an untimed run, the timer can fire at any step.
    /// </param>
    /// <param name="longestMicroseconds">
    /// The maximum delay, less than 2^31 above the minimum. A timed run samples the range uniformly.
    /// </param>
    /// <exception cref="ArgumentOutOfRangeException">A time is out of range.</exception>
    public void SetTimer(int timer, long shortestMicroseconds, long longestMicroseconds)
    {
        ArgumentOutOfRangeException.ThrowIfNegative(shortestMicroseconds);
        ArgumentOutOfRangeException.ThrowIfLessThan(longestMicroseconds, shortestMicroseconds);
        ArgumentOutOfRangeException.ThrowIfGreaterThanOrEqual(
            longestMicroseconds - shortestMicroseconds, int.MaxValue, nameof(longestMicroseconds));
        _timers.Add(new TimerRequest(timer, IsSet: true, shortestMicroseconds, longestMicroseconds));
    }

    /// <summary>Cancels a timer, if it is set.</summary>
    /// <param name="timer">The node-defined timer ID.</param>
    public void CancelTimer(int timer) => _timers.Add(new TimerRequest(timer, IsSet: false, 0, 0));

    /// <summary>Records in the history that this client invokes an operation.</summary>
    /// <param name="operation">The operation, such as <c>write(A)</c>, in a model-defined encoding.</param>
    public void Invoke(long operation) => _client.Add(new ClientEvent(IsReturn: false, operation));

    /// <summary>Records in the history that this client's pending operation completes.</summary>
    /// <param name="result">The result, in a model-defined encoding.</param>
    public void Return(long result) => _client.Add(new ClientEvent(IsReturn: true, result));

    /// <summary>Whether the run is being traced. If not, notes are discarded.</summary>
    public bool KeepsNotes { get; internal set; }

    /// <summary>Adds a sentence to the trace.</summary>
    /// <param name="sentence">What the step means, such as "S1 becomes leader of term 2."</param>
    public void Note(string sentence)
    {
        if (KeepsNotes)
        {
            _notes.Add(sentence);
        }
    }

    /// <summary>Adds a sentence to the trace, formatting it only if the run is being traced.</summary>
    /// <param name="sentence">An interpolated string that describes the step.</param>
    public void Note([InterpolatedStringHandlerArgument("")] ref NoteText<TMessage> sentence)
    {
        if (KeepsNotes)
        {
            _notes.Add(sentence.ToText());
        }
    }

    /// <summary>The index and name of the note that stories can refer to; at most one per step.</summary>
    internal (int Index, string Name)? NamedNote { get; private set; }

    /// <summary>Gives the latest note its <see cref="Traces.TraceEvent.Name"/>.</summary>
    internal void NameNote(string name) => NamedNote = (_notes.Count - 1, name);

    /// <summary>The messages to send, for allocation-free enumeration.</summary>
    internal ReadOnlySpan<(int To, TMessage Message)> SentSpan => CollectionsMarshal.AsSpan(_sent);

    /// <summary>The timer requests, for allocation-free enumeration.</summary>
    internal ReadOnlySpan<TimerRequest> TimerSpan => CollectionsMarshal.AsSpan(_timers);

    /// <summary>The client events, for allocation-free enumeration.</summary>
    internal ReadOnlySpan<ClientEvent> ClientSpan => CollectionsMarshal.AsSpan(_client);

    /// <summary>The notes, for allocation-free enumeration.</summary>
    internal ReadOnlySpan<string> NoteSpan => CollectionsMarshal.AsSpan(_notes);

    /// <summary>Whether the only effect is to set the given timer.</summary>
    /// <param name="timer">The node-defined timer ID.</param>
    internal bool OnlySets(int timer) =>
        _sent.Count + _client.Count == 0
        && _timers.Count > 0
        && _timers.TrueForAll(request => request.IsSet && request.Timer == timer);

    /// <summary>Clears the effects for the next step. Intended for custom drivers, not for nodes.</summary>
    public void Clear()
    {
        _sent.Clear();
        _timers.Clear();
        _client.Clear();
        _notes.Clear();
        NamedNote = null;
    }
}

/// <summary>A request to set or cancel a timer.</summary>
/// <param name="Timer">The node-defined timer ID.</param>
/// <param name="IsSet">True to set the timer; false to cancel it.</param>
/// <param name="ShortestMicroseconds">The minimum delay.</param>
/// <param name="LongestMicroseconds">The maximum delay.</param>
public readonly record struct TimerRequest(
    int Timer, bool IsSet, long ShortestMicroseconds, long LongestMicroseconds);

/// <summary>The invocation or completion of a client operation.</summary>
/// <param name="IsReturn">True for a completion; false for an invocation.</param>
/// <param name="Value">The operation, or what it returned.</param>
public readonly record struct ClientEvent(bool IsReturn, long Value);
