namespace Interview.Simulation.Traces;

/// <summary>One event of a ShiViz log.</summary>
/// <param name="Line">The one-based number of the event's first line.</param>
/// <param name="Host">The process.</param>
/// <param name="Clock">The entries of the vector clock, in the order of the log; all at least 1.</param>
/// <param name="Text">What happened.</param>
internal sealed record LoggedEvent(int Line, string Host, IReadOnlyList<(string Host, int Time)> Clock, string Text)
{
    /// <summary>Returns the clock's entry for a process, or 0 if it has none.</summary>
    public int GetTime(string host) => Clock.FirstOrDefault(entry => entry.Host == host).Time;
}
