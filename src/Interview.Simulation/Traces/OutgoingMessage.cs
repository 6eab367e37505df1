namespace Interview.Simulation.Traces;

/// <summary>What an event knows about its message, even while that's in flight.</summary>
/// <param name="To">The recipient's lane.</param>
public sealed record OutgoingMessage(int To)
{
    /// <summary>A few words for the message's arrow, or empty.</summary>
    public string Label { get; init; } = "";

    /// <summary>The sentence for all copies of the message, if a step can send it to several processes.</summary>
    public BroadcastSentence? Broadcast { get; init; }
}
