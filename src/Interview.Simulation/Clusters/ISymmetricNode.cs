namespace Interview.Simulation.Clusters;

/// <summary>A node with interchangeable processes, which enables symmetry reduction in a search.</summary>
/// <typeparam name="TState">The state of one process.</typeparam>
/// <typeparam name="TMessage">The message type.</typeparam>
/// <remarks>
/// Behavior must not depend on process indexes, for example by breaking ties in favor of the lowest. A search checks
/// this on a sample of states and throws on a mismatch. It can't check that your properties are symmetric.
/// </remarks>
public interface ISymmetricNode<TState, TMessage> : INode<TState, TMessage>
    where TState : IEquatable<TState>
    where TMessage : IEquatable<TMessage>
{
    /// <summary>
    /// The interchangeable processes, such as <c>1..</c>; at most six, because every permutation is tried.
    /// </summary>
    Range Interchangeable { get; }

    /// <summary>Returns a state with every process index in it remapped.</summary>
    /// <param name="numbers">The new index of each process.</param>
    TState Renumbered(in TState state, ReadOnlySpan<int> numbers);

    /// <summary>Returns a message with every process index in it remapped.</summary>
    /// <param name="message">The message, without its sender and receiver.</param>
    /// <param name="numbers">The new index of each process.</param>
    TMessage Renumbered(in TMessage message, ReadOnlySpan<int> numbers);
}
