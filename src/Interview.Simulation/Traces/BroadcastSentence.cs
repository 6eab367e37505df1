namespace Interview.Simulation.Traces;

/// <summary>A sentence about sending a message, with a gap for its recipients.</summary>
/// <param name="Start">The text before the recipients, such as "S1 asks".</param>
/// <param name="End">The text after them, such as " for its vote."</param>
/// <param name="EndForSeveral">The text after several recipients, if it differs.</param>
public sealed record BroadcastSentence(string Start, string End = ".", string? EndForSeveral = null)
{
    /// <summary>Completes the sentence with the names of a number of recipients.</summary>
    public string Format(string recipients, int count = 1) =>
        $"{Start} {recipients}{(count > 1 ? EndForSeveral ?? End : End)}";
}
