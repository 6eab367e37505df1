using Interview.Simulation.Kernel;

namespace Interview.Simulation.Clusters;

/// <summary>
/// The logic of a cluster process, as a pure function of its state and input. The same code runs in untimed model
/// checking and timed simulation.
/// </summary>
/// <typeparam name="TState">The state of one process: immutable, with equality by value.</typeparam>
/// <typeparam name="TMessage">A message: immutable, with equality by value.</typeparam>
/// <remarks>
/// Steps are atomic: durable state is saved before any messages are sent. Processes are indexed from 0 in lane order. A
/// search can call one instance from multiple threads.
/// </remarks>
public interface INode<TState, TMessage>
    where TState : IEquatable<TState>
    where TMessage : IEquatable<TMessage>
{
    /// <summary>Returns a process's initial state.</summary>
    /// <param name="self">The process index.</param>
    /// <param name="effects">Collects the step's outgoing messages, timers, and other effects.</param>
    TState Start(int self, Effects<TMessage> effects);

    /// <summary>Handles a message or timer and returns the process's next state.</summary>
    /// <param name="self">The process index.</param>
    /// <param name="state">The current state, which must not be modified.</param>
    /// <param name="input">The message or timer.</param>
    /// <param name="effects">Collects the step's outgoing messages, timers, and other effects.</param>
    /// <returns>The next state. Returning an equal state with no effects ignores the input.</returns>
    TState On(int self, in TState state, in Input<TMessage> input, Effects<TMessage> effects);

    /// <summary>Returns a process's state after a crash and restart, keeping only durable data.</summary>
    /// <param name="self">The process index.</param>
    /// <param name="crashed">The state at the moment of the crash.</param>
    /// <param name="effects">Collects the step's outgoing messages, timers, and other effects.</param>
    TState Restart(int self, in TState crashed, Effects<TMessage> effects);

    /// <summary>Adds a state to a digest. The values added must be stable across OS processes.</summary>
    /// <param name="state">The state of a process.</param>
    void AddTo(in TState state, Fingerprint digest);

    /// <summary>Adds a message to a digest. The values added must be stable across OS processes.</summary>
    void AddTo(in TMessage message, Fingerprint digest);
}
