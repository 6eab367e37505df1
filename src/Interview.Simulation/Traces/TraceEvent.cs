using System.Collections.Immutable;
using Interview.Simulation.Kernel;

namespace Interview.Simulation.Traces;

/// <summary>One event of a run.</summary>
/// <param name="Lane">The index of the lane on which it happened.</param>
/// <param name="Kind">The event kind.</param>
/// <param name="Text">What happened, as a sentence.</param>
/// <param name="Cause">
/// The index of the causing event (a message's send, or the event that set a timer), or null.
/// </param>
/// <param name="Stamp">The vector clock after the event, with one entry per lane.</param>
public sealed record TraceEvent(int Lane, TraceEventKind Kind, string Text, int? Cause, ImmutableArray<int> Stamp)
{
    /// <summary>The lane's state variables that this event changed; usually empty.</summary>
    public ImmutableArray<StateChange> Changes { get; init; } = [];

    /// <summary>The event's virtual time in microseconds, or null in an untimed run.</summary>
    public long? AtMicroseconds { get; init; }

    /// <summary>
    /// An optional short label, such as <c>takes over</c>, that stays stable when the text is reworded. Stories use it
    /// to refer to the event. It isn't part of the digest.
    /// </summary>
    public string? Name { get; init; }

    /// <summary>
    /// A scenario-defined record with the facts in <see cref="Text"/>, so that code needn't parse the sentence. It
    /// isn't part of the digest.
    /// </summary>
    public object? Data { get; init; }

    /// <summary>The message that an event of a steered run sends or loses. It isn't part of the digest.</summary>
    public OutgoingMessage? Message { get; init; }

    /// <summary>Whether a summary of its step can leave the event out. It isn't part of the digest.</summary>
    public bool IsRoutine { get; init; }

    internal void AddTo(Fingerprint digest)
    {
        digest.Add(Lane).Add((int)Kind).Add(Text).Add(Cause ?? -1).Add(AtMicroseconds ?? -1).Add(Stamp.Length);
        foreach (var entry in Stamp)
        {
            digest.Add(entry);
        }

        digest.Add(Changes.Length);
        foreach (var change in Changes)
        {
            digest.Add(change.Variable).Add(change.Value);
        }
    }
}

/// <summary>A new value for one of a process's state variables.</summary>
/// <param name="Variable">The variable name, such as <c>term</c>.</param>
/// <param name="Value">The new value as text, such as <c>2</c>.</param>
public sealed record StateChange(string Variable, string Value);

/// <summary>The kinds of trace events. Digests include the numeric values, so add new kinds at the end.</summary>
public enum TraceEventKind
{
    /// <summary>A step within one process.</summary>
    Local,

    /// <summary>A message is sent.</summary>
    Send,

    /// <summary>A message is received. The cause is the send event.</summary>
    Receive,

    /// <summary>A process crashes.</summary>
    Crash,

    /// <summary>An invariant is violated.</summary>
    Violation,

    /// <summary>A crashed process restarts with its durable state.</summary>
    Restart,

    /// <summary>A message is lost. The cause is the send event, and the lane is the intended recipient.</summary>
    Drop,

    /// <summary>A timer fires.</summary>
    Timer,

    /// <summary>One or more network links are cut.</summary>
    Partition,

    /// <summary>A network partition heals.</summary>
    Heal,

    /// <summary>A process stops for a while without knowing it.</summary>
    Pause,

    /// <summary>A paused process resumes.</summary>
    Resume,

    /// <summary>A client begins an operation.</summary>
    Invoke,

    /// <summary>A client gets the result of its operation.</summary>
    Return,
}
