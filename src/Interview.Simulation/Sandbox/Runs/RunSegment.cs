namespace Interview.Simulation.Sandbox.Runs;

/// <summary>The segment of a run that the page plays. All times are milliseconds since the run started.</summary>
public sealed record RunSegment(int From, int Until)
{
    /// <summary>The process names: first the members, which can crash, and then the clients.</summary>
    public IReadOnlyList<string> Names { get; set; } = [];

    public int Members { get; set; }

    public IList<int[]> Links { get; } = [];

    /// <summary>A snapshot of each process at the start of the segment and after each change.</summary>
    public IList<NodeSnapshot> Frames { get; } = [];

    public IList<MessageSnapshot> Flights { get; } = [];

    /// <summary>The captions, starting with the last one before the segment.</summary>
    public IList<SandboxCaption> News { get; } = [];

    /// <summary>The leader changes since the run started.</summary>
    public IList<LeaderChange> Reigns { get; } = [];

    public SandboxViolation? Broken { get; set; }
}

/// <summary>The state of a process from a given time on.</summary>
public sealed record NodeSnapshot(int At, int Node, bool Up, NodeAppearance Look, TimerSnapshot? Timer, string Score);

/// <summary>How a process is drawn. Hue 0 is gray; other hues identify terms, rounds, or owners.</summary>
public sealed record NodeAppearance(string Role, string Label, int Hue = 0)
{
    public bool Leads { get; init; }

    public int Votes { get; init; }

    /// <summary>How many cells come before those that are shown.</summary>
    public int Skipped { get; init; }

    public Sequence<StorageCell> Cells { get; init; }
}

/// <summary>A log entry or other item that a process stores. A full cell is final.</summary>
public sealed record StorageCell(string Text, int Hue, bool Full);

public sealed record TimerSnapshot(string Name, int Since, int Due);

/// <summary>How a message is drawn. A badge without text is a small dot.</summary>
public sealed record MessageBadge(string Name, string Text = "", int Hue = 0);

/// <summary>A message. It pauses for <c>Delay</c> starting at <c>Held</c>, and disappears at <c>End</c>.</summary>
public sealed record MessageSnapshot(
    int Id, int From, int To, int Sent, int Due, int End, int Held, int Delay, MessageBadge Badge);

public sealed record SandboxCaption(int At, string Happens, string Why);

/// <summary>The leader from this time on, or -1 for none.</summary>
public sealed record LeaderChange(int At, int Node, int Hue);

public sealed record SandboxViolation(int At, string Promise, string Happens, string Why);
