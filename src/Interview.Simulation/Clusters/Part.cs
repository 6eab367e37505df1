using System.Runtime.CompilerServices;
using System.Runtime.InteropServices;
using Interview.Simulation.Kernel.Shapes;

namespace Interview.Simulation.Clusters;

/// <summary>A value shared by many cluster states, with its digest.</summary>
/// <remarks>
/// G. Holzmann, "State Compression in SPIN", 1997: a cluster has many states but each process has few, so frontier
/// states store only references to their parts.
/// </remarks>
internal sealed class Part<T>(T value, ulong digest) : IEquatable<Part<T>>
    where T : IEquatable<T>
{
    private const int OverheadBytes = 40;

    public T Value { get; } = value;

    public ulong Digest { get; } = digest;

    /// <summary>The estimated size in bytes, or just the overhead if the part wasn't measured.</summary>
    [field: NonSerialized]
    public int Bytes { get; private init; } = OverheadBytes;

    /// <summary>The search level that last counted this part, cached to avoid a lookup.</summary>
    [field: NonSerialized]
    public object? CountedIn { get; set; }

    /// <summary>Creates a part and measures its size.</summary>
    /// <param name="node">The node, whose own objects are shared and so aren't counted.</param>
    public static Part<T> CreateMeasured(T value, ulong digest, object node) =>
        new(value, digest)
        {
            Bytes = OverheadBytes + Unsafe.SizeOf<T>() + ObjectSize.Measure(value, node, static node => node),
        };

    public static Sequence<T> Values(Part<T>[] parts) =>
        Sequence.Over(ImmutableCollectionsMarshal.AsImmutableArray(Array.ConvertAll(parts, part => part.Value)));

    public bool Equals(Part<T>? other) =>
        ReferenceEquals(this, other) || (other is not null && Digest == other.Digest && Value.Equals(other.Value));

    public override bool Equals(object? obj) => Equals(obj as Part<T>);

    public override int GetHashCode() => unchecked((int)Digest);
}

/// <summary>Interns recently seen parts, so that equal values share one object.</summary>
internal sealed class Parts<T>(object node)
    where T : IEquatable<T>
{
    /// <summary>The cache is cleared at this size, which affects memory use but not results.</summary>
    private const int MaxEntries = 1 << 16;

    private const int MaxBytes = 16 * 1024 * 1024;

    private readonly Dictionary<ulong, Part<T>> _known = [];
    private long _bytes;

    public Part<T> Intern(T value, ulong digest)
    {
        if (_known.TryGetValue(digest, out var known) && known.Value.Equals(value))
        {
            return known;
        }

        if (_known.Count == MaxEntries || _bytes > MaxBytes)
        {
            _known.Clear();
            _bytes = 0;
        }

        var part = Part<T>.CreateMeasured(value, digest, node);
        _known[digest] = part;
        _bytes += part.Bytes;
        return part;
    }
}
