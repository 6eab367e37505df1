using System.Collections.Immutable;
using Interview.Simulation.Clocks;

namespace Interview.Simulation.DataTypes;

/// <summary>
/// A text CRDT for collaborative editing (replicated growable array). Each character has a unique ID and a left
/// neighbor.
/// </summary>
/// <remarks>
/// <para>H.-G. Roh et al., "Replicated Abstract Data Types", JPDC 71(3), 2011 (RGA), stored as sets of insertions and
/// removals as in H. Attiya et al., "Specification and Complexity of Collaborative Text Editing", PODC 2016
/// (timestamped insertion trees), which proves convergence: both sets only grow, merging is their union, and the text
/// is a function of the two.</para> <para>Characters with the same left neighbor are ordered newest first, by Lamport
/// time and then by replica. Concurrent runs typed forward at one position never interleave, but runs typed backward
/// can: "ab" and "xy" may give "xayb". M. Weidner, M. Kleppmann, "The Art of the Fugue", 2023.</para> <para>Removed
/// characters remain as tombstones, because later insertions can refer to them.</para>
/// </remarks>
internal sealed record RgaText : IMergeable<RgaText>
{
    /// <summary>The sentinel ID for the start of the text.</summary>
    private static readonly Stamp Start = new(0, 0);

    private readonly ImmutableSortedDictionary<Stamp, Insertion> _inserted;
    private readonly ImmutableSortedSet<Stamp> _removed;
    private readonly ImmutableArray<Stamp> _visible;

    /// <summary>Creates an empty document.</summary>
    public RgaText()
        : this(ImmutableSortedDictionary<Stamp, Insertion>.Empty, [])
    {
    }

    private RgaText(ImmutableSortedDictionary<Stamp, Insertion> inserted, ImmutableSortedSet<Stamp> removed)
    {
        _inserted = inserted;
        _removed = removed;
        _visible = [.. InOrder().Where(id => !removed.Contains(id))];
    }

    /// <summary>The visible text, without deleted characters.</summary>
    public string Text => string.Concat(_visible.Select(id => _inserted[id].Character));

    /// <summary>Creates a document as if one replica had typed the text.</summary>
    /// <param name="replica">The local replica's ID.</param>
    public static RgaText Of(int replica, string text)
    {
        var result = new RgaText();
        for (var i = 0; i < text.Length; i++)
        {
            result = result.Insert(replica, i, text[i]);
        }

        return result;
    }

    /// <summary>Returns the document with a character inserted.</summary>
    /// <param name="replica">The local replica's ID.</param>
    /// <param name="index">The position in the visible text; from 0 to its length.</param>
    /// <param name="character">The character, one UTF-16 unit.</param>
    /// <exception cref="ArgumentOutOfRangeException"><paramref name="index"/> is outside its range.</exception>
    public RgaText Insert(int replica, int index, char character)
    {
        Check(index, _visible.Length);
        var after = index == 0 ? Start : _visible[index - 1];
        var time = _inserted.IsEmpty ? 1 : checked(_inserted.Last().Key.Time + 1);
        return new RgaText(_inserted.Add(new Stamp(time, replica), new Insertion(after, character)), _removed);
    }

    /// <summary>Returns the document with the visible character at an index deleted.</summary>
    /// <param name="index">The zero-based index in the visible text.</param>
    /// <exception cref="ArgumentOutOfRangeException"><paramref name="index"/> is outside its range.</exception>
    public RgaText Delete(int index)
    {
        Check(index, _visible.Length - 1);
        return new RgaText(_inserted, _removed.Add(_visible[index]));
    }

    /// <inheritdoc/>
    public RgaText Merge(RgaText other) =>
        new(_inserted.SetItems(other._inserted), _removed.Union(other._removed));

    /// <inheritdoc/>
    public bool Equals(RgaText? other) =>
        other is not null && _inserted.SequenceEqual(other._inserted) && _removed.SetEquals(other._removed);

    /// <inheritdoc/>
    public override int GetHashCode() => unchecked((int)Kernel.Fingerprint.Of(Text));

    private static void Check(int index, int largest)
    {
        if (index < 0 || index > largest)
        {
            throw new ArgumentOutOfRangeException(nameof(index), index, $"The index must be from 0 to {largest}.");
        }
    }

    /// <summary>
    /// Returns all character IDs in document order, including tombstones. A left neighbor always has a smaller ID, so
    /// inserting in ID order, each right after its neighbor, gives a depth-first, newest-first traversal.
    /// </summary>
    private List<Stamp> InOrder()
    {
        var order = new List<Stamp>(_inserted.Count);
        foreach (var (id, insertion) in _inserted)
        {
            var position = insertion.After == Start ? 0 : order.IndexOf(insertion.After) + 1;
            order.Insert(position, id);
        }

        return order;
    }

    private sealed record Insertion(Stamp After, char Character);
}
