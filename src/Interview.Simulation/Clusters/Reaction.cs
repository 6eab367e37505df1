namespace Interview.Simulation.Clusters;

/// <summary>The state change and effects of a process handling one input.</summary>
/// <param name="Before">The previous state, or null at startup.</param>
/// <param name="After">The next state.</param>
/// <param name="Sent">The messages that it sends.</param>
/// <param name="Timers">The timers that it sets and cancels.</param>
/// <param name="Client">The client invocations and returns in this step, in order.</param>
/// <param name="IsWithoutEffect">Whether the input had no observable effect, and so doesn't count as a step.</param>
internal sealed record Reaction<TState, TMessage>(
    Part<TState>? Before,
    Part<TState> After,
    Part<Envelope<TMessage>>[] Sent,
    TimerRequest[] Timers,
    ClientEvent[] Client,
    bool IsWithoutEffect)
    where TState : IEquatable<TState>
    where TMessage : IEquatable<TMessage>;
