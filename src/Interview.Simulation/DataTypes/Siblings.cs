using System.Collections.Immutable;
using Interview.Simulation.Clocks;

namespace Interview.Simulation.DataTypes;

/// <summary>The concurrent versions of one key on a server, tracked with dotted version vectors.</summary>
/// <typeparam name="T">The value type, compared with its default equality.</typeparam>
/// <remarks>
/// N. Preguiça et al., "Dotted Version Vectors", 2010, in the compact form of P. S. Almeida et al.,
/// "Scalable and Accurate Causality Tracking for Eventually Consistent Stores", DAIS 2014. A client reads values with
/// their <see cref="Context"/> and hands the context back when it writes: exactly what it had seen is replaced. The
/// vectors have an entry for each server, not for each client, and two clients that write through one server are still
/// told apart, which a version vector alone cannot do.
/// </remarks>
public sealed record Siblings<T> : IMergeable<Siblings<T>>
{
    private readonly DotStore<T> _store;

    /// <summary>Creates the state of a key that has never been written.</summary>
    public Siblings()
        : this(DotStore<T>.Empty)
    {
    }

    private Siblings(DotStore<T> store)
    {
        _store = store;
    }

    /// <summary>The values, in the order of their dots; more than one after concurrent writes.</summary>
    public ImmutableArray<T> Values => [.. _store.Entries.Select(entry => entry.Value)];

    /// <summary>The causal context of a read, which the client passes back with its next write.</summary>
    public VersionVector Context => _store.Known;

    /// <summary>Returns the siblings after a write, which replaces the versions that its context covers.</summary>
    /// <param name="server">The local server's ID. Each server numbers its own writes.</param>
    /// <param name="context">What the client had seen; <see cref="VersionVector.Empty"/> for a blind write.</param>
    public Siblings<T> Put(int server, VersionVector context, T value) =>
        new(_store.Put(server, value, context, (dot, _) => context.Knows(dot)));

    /// <inheritdoc/>
    public Siblings<T> Merge(Siblings<T> other) => new(_store.Merge(other._store));
}
