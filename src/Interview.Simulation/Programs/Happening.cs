namespace Interview.Simulation.Programs;

/// <summary>An event caused by a thread's turn, either in that thread or in a thread that it unblocks.</summary>
/// <param name="Thread">The index of the thread.</param>
/// <param name="Step">The index of its step.</param>
/// <param name="Kind">The kind of event.</param>
/// <param name="Text">What happened, as a sentence: "A reads x = 0."</param>
/// <param name="Before">The state before it.</param>
/// <param name="After">The state after it.</param>
public sealed record Happening(
    int Thread, int Step, HappeningKind Kind, string Text, ProgramState Before, ProgramState After)
{
    public Sequence<ExecutedStatement> Statements { get; init; }

    /// <summary>The index of the thread that a blocked step waits for, or null.</summary>
    internal int? Holder { get; init; }
}

/// <summary>The kinds of events that a thread's turn can cause.</summary>
public enum HappeningKind
{
    /// <summary>A step completes, or the thread ends during it.</summary>
    Runs,

    /// <summary>A step blocks.</summary>
    Waits,

    /// <summary>The step of a thread that has ended does nothing.</summary>
    Idles,

    /// <summary>The deadlock detector rolls a thread back; it starts again later.</summary>
    Restarts,
}
