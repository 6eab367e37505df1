using Interview.Simulation.Kernel;

namespace Interview.Simulation.Clusters;

/// <summary>An in-flight message with its sender and receiver.</summary>
/// <typeparam name="TMessage">The message type.</typeparam>
/// <param name="From">The sender's process index.</param>
/// <param name="To">The receiver's process index.</param>
/// <param name="Message">The message.</param>
/// <param name="Digest">The message's hash, which actions use to identify it.</param>
public readonly record struct Envelope<TMessage>(int From, int To, TMessage Message, ulong Digest)
    where TMessage : IEquatable<TMessage>
{
    /// <summary>Compares by receiver, then sender, then digest.</summary>
    internal int CompareTo(in Envelope<TMessage> other)
    {
        if (To != other.To)
        {
            return To.CompareTo(other.To);
        }

        return From != other.From ? From.CompareTo(other.From) : Digest.CompareTo(other.Digest);
    }

    internal bool IsOnLinkOf(in Envelope<TMessage> other) => From == other.From && To == other.To;

    /// <summary>Whether an action refers to this message.</summary>
    internal bool Matches(ClusterAction action) =>
        Digest == action.Digest && From == action.Other && To == action.Process;

    internal void AddTo(Fingerprint digest) => digest.Add(From).Add(To).Add(unchecked((long)Digest));
}
