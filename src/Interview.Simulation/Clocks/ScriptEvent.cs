namespace Interview.Simulation.Clocks;

/// <summary>One event of a script.</summary>
/// <param name="Name">The event's unique name, such as <c>a</c>.</param>
/// <param name="Process">The index of its process.</param>
/// <param name="Reading">The physical clock reading, or null if the script doesn't specify one.</param>
public sealed record ScriptEvent(string Name, int Process, long? Reading)
{
    /// <summary>The name of the message that this event sends, or null.</summary>
    public string? Sends { get; init; }

    /// <summary>The name of the message that this event receives, or null.</summary>
    public string? Receives { get; init; }

    /// <summary>The hybrid timestamp of an external message that this event receives, or null.</summary>
    public HybridTime? FromOutside { get; init; }
}
