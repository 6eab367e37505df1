namespace Interview.Simulation.Sandbox.Runs;

/// <summary>A message in flight or a timer that's set.</summary>
/// <param name="id">The number of the message in the run, or of the timer in its process.</param>
/// <param name="to">The process that it reaches.</param>
/// <param name="since">When it was sent or set.</param>
public sealed class PendingEvent(int id, int to, int since)
{
    public int Id => id;

    public int To => to;

    public int Since => since;

    public int From { get; init; }

    /// <summary>The message payload, or null for a timer.</summary>
    public object? Message { get; init; }

    /// <summary>The slot, transaction, or epoch that a message belongs to.</summary>
    public int Tag { get; init; }

    public int Due { get; set; }

    /// <summary>When the user first delayed the message.</summary>
    public int Held { get; set; }

    /// <summary>The total delay that the user added, in milliseconds.</summary>
    public int Delay { get; set; }

    /// <summary>When it arrived, fired, or was dropped or canceled.</summary>
    public int? End { get; set; }

    internal PendingEvent Clone() => (PendingEvent)MemberwiseClone();
}
