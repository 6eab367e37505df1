namespace Interview.Simulation.Clocks;

/// <summary>A logical clock that gives every event a larger timestamp than its causes.</summary>
/// <param name="Time">The timestamp of the process's latest event, or 0 before the first.</param>
/// <remarks>
/// L. Lamport, CACM 21(7), 1978, rules IR1 and IR2, with a receive counted as its own event. The converse doesn't hold:
/// a smaller timestamp doesn't imply causality.
/// </remarks>
internal readonly record struct LamportClock(long Time)
{
    /// <summary>Returns the clock after a local or send event.</summary>
    public LamportClock Tick() => new(checked(Time + 1));

    /// <summary>Returns the clock after receiving a message.</summary>
    /// <param name="sent">The message's timestamp.</param>
    public LamportClock Receive(long sent) => new(checked(Math.Max(Time, sent) + 1));
}
