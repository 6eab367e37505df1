namespace Interview.Simulation.Races;

/// <summary>A statement as a client really sends it.</summary>
/// <param name="Target">Who runs it.</param>
/// <param name="Text">SQL, a Redis command, or pseudocode for the application.</param>
/// <param name="KeyClause">The part of the text to highlight if it's the fix, or null for all of it.</param>
public sealed record Command(CommandTarget Target, string Text, string? KeyClause = null);

public enum CommandTarget
{
    Application,
    Database,
    Redis,
}
