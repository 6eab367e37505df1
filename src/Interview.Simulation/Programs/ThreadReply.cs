namespace Interview.Simulation.Programs;

/// <summary>A scenario's custom description of the store's reply to a step.</summary>
/// <param name="Text">What the thread learns, or that it learns nothing, as a sentence.</param>
/// <param name="IsLost">Whether the reply is lost.</param>
internal sealed record ThreadReply(string Text, bool IsLost = false);
