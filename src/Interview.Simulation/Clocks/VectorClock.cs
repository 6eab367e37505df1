using System.Collections.Immutable;
using System.Text.Json.Serialization;
using Interview.Simulation.Kernel;

namespace Interview.Simulation.Clocks;

/// <summary>
/// An immutable vector clock: for each process, the number of its events in an event's causal history, including the
/// event itself.
/// </summary>
/// <remarks>
/// C. Fidge, "Timestamps in Message-Passing Systems That Preserve the Partial Ordering", 1988; F. Mattern, "Virtual
/// Time and Global States of Distributed Systems", 1989, section 4. Unlike with Lamport timestamps, one vector is less
/// than another if and only if its event happened before the other.
/// </remarks>
public sealed record VectorClock
{
    [JsonConstructor]
    private VectorClock(ImmutableArray<int> entries)
    {
        ArgumentOutOfRangeException.ThrowIfLessThan(entries.AsSpan().Length, 1, nameof(entries));
        if (entries.Any(entry => entry < 0))
        {
            throw new ArgumentOutOfRangeException(
                nameof(entries), string.Join(',', entries), "Every entry must be at least 0.");
        }

        Entries = entries;
    }

    /// <summary>The number of known events of each process, in the order of the processes.</summary>
    public ImmutableArray<int> Entries { get; }

    /// <summary>Creates a clock with all entries set to 0.</summary>
    /// <param name="processes">The number of processes; at least 1.</param>
    /// <exception cref="ArgumentOutOfRangeException"><paramref name="processes"/> is less than 1.</exception>
    public static VectorClock Zero(int processes)
    {
        ArgumentOutOfRangeException.ThrowIfLessThan(processes, 1);
        return new VectorClock([.. new int[processes]]);
    }

    /// <summary>Creates a clock with the given entries.</summary>
    /// <param name="entries">One number for each process, at least 0; at least one entry.</param>
    /// <exception cref="ArgumentOutOfRangeException">There is no entry, or one is negative.</exception>
    public static VectorClock Of(params ImmutableArray<int> entries) => new(entries);

    /// <summary>Returns the clock after a local or send event on a process.</summary>
    /// <param name="process">The index of the process.</param>
    /// <exception cref="ArgumentOutOfRangeException">There is no such process.</exception>
    public VectorClock Tick(int process)
    {
        ArgumentOutOfRangeException.ThrowIfNegative(process);
        ArgumentOutOfRangeException.ThrowIfGreaterThanOrEqual(process, Entries.Length);
        return new VectorClock(Entries.SetItem(process, checked(Entries[process] + 1)));
    }

    /// <summary>Returns the element-wise maximum of the two clocks.</summary>
    /// <param name="other">A clock with the same number of entries.</param>
    /// <exception cref="ArgumentOutOfRangeException">The clocks have different sizes.</exception>
    public VectorClock Merge(VectorClock other) =>
        new([.. Entries.Zip(RequireSameSize(other).Entries, Math.Max)]);

    /// <summary>Returns a process's clock after it receives a message: a merge, then a tick.</summary>
    /// <param name="process">The index of the process that receives.</param>
    /// <param name="sent">The clock that the message carries.</param>
    /// <exception cref="ArgumentOutOfRangeException">There is no such process, or the sizes differ.</exception>
    public VectorClock Receive(int process, VectorClock sent) => Merge(sent).Tick(process);

    /// <summary>Determines whether this clock is before, after, equal to, or concurrent with another.</summary>
    /// <param name="other">A clock with the same number of entries.</param>
    /// <exception cref="ArgumentOutOfRangeException">The clocks have different sizes.</exception>
    public Causality Compare(VectorClock other)
    {
        var pairs = Entries.Zip(RequireSameSize(other).Entries).ToArray();
        var isLess = Array.Exists(pairs, pair => pair.First < pair.Second);
        var isGreater = Array.Exists(pairs, pair => pair.First > pair.Second);
        return (isLess, isGreater) switch
        {
            (false, false) => Causality.Equal,
            (true, false) => Causality.Before,
            (false, true) => Causality.After,
            (true, true) => Causality.Concurrent,
        };
    }

    /// <inheritdoc/>
    public bool Equals(VectorClock? other) => other is not null && Entries.SequenceEqual(other.Entries);

    /// <inheritdoc/>
    public override int GetHashCode() => unchecked((int)Fingerprint.Of(ToString()));

    /// <summary>Formats the clock as a tuple, such as <c>(1,0,2)</c>.</summary>
    public override string ToString() => $"({string.Join(',', Entries)})";

    private VectorClock RequireSameSize(VectorClock other)
    {
        if (other.Entries.Length != Entries.Length)
        {
            throw new ArgumentOutOfRangeException(
                nameof(other), other.Entries.Length, $"The other clock must have {Entries.Length} entries.");
        }

        return other;
    }
}
