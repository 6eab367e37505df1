using System.Collections.Immutable;

namespace Interview.Simulation.DataTypes;

/// <summary>A register CRDT that keeps all concurrently written values for the reader to resolve.</summary>
/// <typeparam name="T">The value type, compared with its default equality.</typeparam>
/// <remarks>
/// M. Shapiro et al., INRIA RR-7506, 2011, section 3.2.2. A write replaces every value that its replica has seen. This
/// isn't a set: a value that reappears after a merge was written concurrently, never removed.
/// </remarks>
public sealed record MultiValueRegister<T> : IMergeable<MultiValueRegister<T>>
{
    private readonly Siblings<T> _siblings;

    /// <summary>Creates an empty register.</summary>
    public MultiValueRegister()
        : this(new Siblings<T>())
    {
    }

    private MultiValueRegister(Siblings<T> siblings)
    {
        _siblings = siblings;
    }

    /// <summary>The values that no later write has replaced.</summary>
    public ImmutableArray<T> Values => _siblings.Values;

    /// <summary>Returns the register with a new value that replaces all current values.</summary>
    /// <param name="replica">The local replica's ID.</param>
    public MultiValueRegister<T> Write(int replica, T value) =>
        new(_siblings.Put(replica, _siblings.Context, value));

    /// <inheritdoc/>
    public MultiValueRegister<T> Merge(MultiValueRegister<T> other) => new(_siblings.Merge(other._siblings));
}
