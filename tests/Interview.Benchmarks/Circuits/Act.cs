namespace Interview.Benchmarks.Circuits;

/// <summary>A user action on an interactive page.</summary>
/// <param name="Event">Such as <c>onclick</c>.</param>
/// <param name="On">The target's <see cref="Listener.Label"/>, or empty for the first listener.</param>
/// <param name="Details">The event's properties, as JSON.</param>
internal sealed record Act(string Event, string On = "", string Details = "{}")
{
    /// <summary>What to do instead if the page has no such control.</summary>
    public Act? Fallback { get; init; }
}
