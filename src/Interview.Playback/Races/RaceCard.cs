using System.Collections.Immutable;
using Interview.Simulation.Races;

namespace Interview.Playback.Races;

/// <summary>One step that a client sends. It spans the board's rows from when it's sent until it's answered.</summary>
/// <param name="Client">The index of the thread.</param>
/// <param name="FirstRow">The row in which it's sent.</param>
public sealed record RaceCard(int Client, int FirstRow)
{
    /// <summary>The row of its result, or null if it's still waiting.</summary>
    public int? LastRow { get; init; }

    /// <summary>Its statements. Only a fix has a key clause.</summary>
    public ImmutableArray<Command> Commands { get; init; } = [];

    /// <summary>The client that it had to wait for.</summary>
    public int? WaitsFor { get; init; }

    /// <summary>What happened in plain words, or the database's error.</summary>
    public string Result { get; init; } = "";

    public RaceCardKind Kind { get; init; }

    /// <summary>Each column's value afterward.</summary>
    public ImmutableArray<RaceValue> Values { get; init; } = [];
}

/// <summary>What a card does. If its statements differ, the card takes the kind that's listed last here.</summary>
public enum RaceCardKind
{
    Local,
    Read,
    Write,
    Miss,
    Error,
    Crash,
}

/// <summary>Marks the row in which something that a client has read or locked stops being true.</summary>
/// <param name="Client">The client that doesn't know yet.</param>
/// <param name="FirstRow">The row after that client's previous card.</param>
/// <param name="OwnRow">An otherwise empty row, for screens with no room beside the other client's card.</param>
public sealed record StaleNote(int Client, int FirstRow, int Row, int OwnRow, string Text);
