using System.Collections.Immutable;

namespace Interview.Simulation.Programs;

/// <summary>How the race widget words a program. In a message, <c>{x}</c> stands for the final value of x.</summary>
public sealed record ProgramLabels
{
    /// <summary>The display name of each thread that has one.</summary>
    public ImmutableDictionary<string, string> Threads { get; init; } = [];

    public TextValues Texts { get; } = new();

    /// <summary>The counters that only keep score for the invariant.</summary>
    public ImmutableArray<string> HiddenCounters { get; init; } = [];

    /// <summary>Describes a run that breaks the invariant. The first that applies is used.</summary>
    public ImmutableArray<ProgramMessage> Failures { get; init; } = [];

    /// <summary>Describes a run that keeps the invariant, but has a drawback.</summary>
    public ImmutableArray<ProgramMessage> Warnings { get; init; } = [];

    /// <summary>Says why every order works.</summary>
    public string Success { get; init; } = "";

    /// <summary>What an order of statements is called, since "order" can also mean a purchase.</summary>
    public string Noun { get; init; } = "order";

    /// <summary>The order that the widget shows first, such as ABAB, where A is the first thread.</summary>
    public string Example { get; init; } = "";
}

public sealed record ProgramMessage(string Text, Condition? When);
