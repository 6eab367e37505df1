using System.Collections.Immutable;
using Interview.Simulation.Kernel;

namespace Interview.Simulation.Traces;

/// <summary>One event of a run.</summary>
/// <param name="Lane">The index of the lane on which it happened.</param>
/// <param name="Kind">What sort of event it is.</param>
/// <param name="Text">What happened, as a sentence.</param>
/// <param name="Cause">
/// The index of the event that caused it (the sending of a received or lost message, the setting of a timer), or null.
/// </param>
/// <param name="Stamp">The vector clock after the event, one entry a lane.</param>
public sealed record TraceEvent(int Lane, TraceEventKind Kind, string Text, int? Cause, ImmutableArray<int> Stamp)
{
    /// <summary>What of the lane's state has another value after the event; mostly empty.</summary>
    public ImmutableArray<StateChange> Changes { get; init; } = [];

    /// <summary>When it happened, in microseconds of virtual time; null in a run without time.</summary>
    public long? AtMicroseconds { get; init; }

    /// <summary>
    /// What the lane does here, in a few words that stay when the sentence changes, such as <c>takes over</c>; mostly
    /// null. A story points at the event with them. They are no part of a digest.
    /// </summary>
    public string? Name { get; init; }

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

/// <summary>A variable of a process and the value that it has from now on.</summary>
/// <param name="Variable">Its name, such as <c>term</c>.</param>
/// <param name="Value">The value as a text, such as <c>2</c>.</param>
public sealed record StateChange(string Variable, string Value);

/// <summary>The sorts of events. The numbers stand in digests: new sorts are added at the end.</summary>
public enum TraceEventKind
{
    /// <summary>A step within one process.</summary>
    Local,

    /// <summary>A message leaves.</summary>
    Send,

    /// <summary>A message arrives; its cause is the sending.</summary>
    Receive,

    /// <summary>A process stops.</summary>
    Crash,

    /// <summary>The run breaks a promise here.</summary>
    Violation,

    /// <summary>A process that had crashed runs again, with what it had stored durably.</summary>
    Restart,

    /// <summary>A message is lost; its cause is the sending, and its lane the one that will not get it.</summary>
    Drop,

    /// <summary>A timer fires.</summary>
    Timer,

    /// <summary>A link or several are cut.</summary>
    Partition,

    /// <summary>Cut links work again.</summary>
    Heal,

    /// <summary>A process stops for a while without knowing it.</summary>
    Pause,

    /// <summary>A paused process goes on.</summary>
    Resume,

    /// <summary>A client begins an operation.</summary>
    Invoke,

    /// <summary>A client gets the result of its operation.</summary>
    Return,
}
