namespace Interview.Simulation.Programs;

/// <summary>A statement on the program's queue: a PostgreSQL table of events, used at Read Committed.</summary>
public closed record QueueStatement : Statement;

/// <summary><c>append</c>: inserts an event. It gets its ID now, but is visible only after the commit.</summary>
public sealed record AppendEvent : QueueStatement;

/// <summary><c>claim 1</c>: locks the oldest events that aren't locked. They become the thread's batch.</summary>
public sealed record ClaimEvents(long Limit) : QueueStatement;

/// <summary><c>poll by id</c>: reads the events after those that the thread last read, as its batch.</summary>
public sealed record PollEvents(PollMode Mode) : QueueStatement;

/// <summary><c>publish</c>: sends the batch to the broker.</summary>
public sealed record PublishEvents : QueueStatement;

/// <summary><c>delete</c>: deletes the claimed batch from the table.</summary>
internal sealed record DeleteEvents : QueueStatement;

public enum PollMode
{
    /// <summary>Reads every higher ID.</summary>
    Id,

    /// <summary>Stops at the oldest open transaction.</summary>
    Horizon,

    /// <summary>Reads the write-ahead log, which is in commit order.</summary>
    Log,
}
