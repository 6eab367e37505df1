namespace Interview.Simulation.Clusters;

/// <summary>An input to a process: a delivered message or an expired timer.</summary>
/// <typeparam name="TMessage">The message type.</typeparam>
/// <param name="Kind">Whether the input is a message or a timer.</param>
/// <param name="From">The sender's process index, or the process's own index for a timer.</param>
/// <param name="Message">The message; the default value for a timer.</param>
/// <param name="Timer">The node-defined timer ID, or 0 for a message.</param>
/// <param name="AtMicroseconds">
/// The local clock reading, in microseconds since the run started. In an untimed run, it stays at 0 unless a clock jump
/// fault advances it.
/// </param>
public readonly record struct Input<TMessage>(
    InputKind Kind, int From, TMessage Message, int Timer, long AtMicroseconds);

/// <summary>The kinds of process inputs.</summary>
public enum InputKind
{
    /// <summary>A message arrives.</summary>
    Deliver,

    /// <summary>A timer fires; it is no longer set.</summary>
    Timer,
}
