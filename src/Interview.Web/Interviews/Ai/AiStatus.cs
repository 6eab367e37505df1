using Interview.Playback.Formatting;

namespace Interview.Web.Interviews.Ai;

/// <summary>The model's health, as this node last saw it.</summary>
/// <param name="Latency">How long the latest turn took, or null before the first.</param>
/// <param name="Error">Why the latest request failed, or null if it succeeded.</param>
internal sealed record AiStatus(TimeSpan? Latency = null, string? Error = null)
{
    public string Summary => this switch
    {
        { Error: not null } => "not answering",
        { Latency: { } latency } => $"answered in {Numbers.FormatCount(latency.TotalMilliseconds)} ms",
        _ => "warming up",
    };

    /// <summary>What keeps the model from leading a round, if anything.</summary>
    public string? Problem => Error is null && Latency > AiClient.TurnTimeout
        ? $"The model {Summary}, but a turn waits only {AiClient.TurnTimeout.Seconds} seconds. "
            + "If this keeps happening, use a faster model."
        : Error;
}
