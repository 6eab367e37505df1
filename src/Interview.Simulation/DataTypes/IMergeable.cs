namespace Interview.Simulation.DataTypes;

/// <summary>A state-based CRDT: replicas can merge in any order, any number of times, with the same result.</summary>
/// <typeparam name="T">The implementing type.</typeparam>
/// <remarks>
/// M. Shapiro, N. Preguiça, C. Baquero, M. Zawirski, "A comprehensive study of Convergent and Commutative Replicated
/// Data Types", INRIA RR-7506, 2011, section 2. <see cref="Merge"/> is commutative, associative, and idempotent, and
/// updates are monotonic, so replicas that have seen the same updates converge regardless of the network.
/// Implementations are immutable and compare by value.
/// </remarks>
internal interface IMergeable<T>
    where T : IMergeable<T>
{
    /// <summary>Returns the smallest state that includes the updates of both replicas.</summary>
    /// <param name="other">The state of another replica of the same object.</param>
    T Merge(T other);
}
