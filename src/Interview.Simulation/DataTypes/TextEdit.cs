using System.Runtime.InteropServices;

namespace Interview.Simulation.DataTypes;

/// <summary>A single-character insert or delete that supports operational transformation (OT).</summary>
/// <remarks>
/// Operational transformation: C. Ellis, S. Gibbs, "Concurrency Control in Groupware Systems", SIGMOD 1989, with ties
/// broken by site as in M. Ressel et al., "An Integrating, Transformation-Oriented Approach", CSCW 1996. Two concurrent
/// edits converge in either order (TP1). Three may not (TP2 fails), so a server must totally order the edits.
/// </remarks>
[StructLayout(LayoutKind.Auto)]
public readonly record struct TextEdit
{
    private TextEdit(TextEditKind kind, int index, char character, int site)
    {
        Kind = kind;
        Index = index;
        Character = character;
        Site = site;
    }

    /// <summary>Whether the edit is an insert, a delete, or a no-op.</summary>
    public TextEditKind Kind { get; }

    /// <summary>The zero-based position in the text, or 0 for a no-op.</summary>
    public int Index { get; }

    /// <summary>The character to insert, or the null character for other edits.</summary>
    public char Character { get; }

    /// <summary>The ID of the inserting site. For inserts at the same index, the higher ID goes last.</summary>
    public int Site { get; }

    /// <summary>An edit that does nothing.</summary>
    internal static TextEdit None => default;

    /// <summary>Creates an edit that inserts a character.</summary>
    /// <param name="index">The zero-based position of the new character.</param>
    /// <param name="character">The new character.</param>
    /// <param name="site">The site ID, which must differ between concurrent inserts.</param>
    /// <exception cref="ArgumentOutOfRangeException"><paramref name="index"/> is negative.</exception>
    internal static TextEdit Insert(int index, char character, int site)
    {
        ArgumentOutOfRangeException.ThrowIfNegative(index);
        return new TextEdit(TextEditKind.Insert, index, character, site);
    }

    /// <summary>Creates an edit that deletes a character.</summary>
    /// <param name="index">The index of the character; at least 0.</param>
    /// <exception cref="ArgumentOutOfRangeException"><paramref name="index"/> is negative.</exception>
    internal static TextEdit Delete(int index)
    {
        ArgumentOutOfRangeException.ThrowIfNegative(index);
        return new TextEdit(TextEditKind.Delete, index, default, 0);
    }

    /// <summary>Returns the text with this edit applied.</summary>
    /// <param name="text">The text that the edit was made for.</param>
    /// <exception cref="ArgumentOutOfRangeException">The text is too short for the index.</exception>
    internal string ApplyTo(string text)
    {
        var largest = Kind == TextEditKind.Delete ? text.Length - 1 : text.Length;
        if (Index > largest)
        {
            throw new ArgumentOutOfRangeException(
                nameof(text), text, $"The text is too short: the index {Index} must be from 0 to {largest}.");
        }

        return Kind switch
        {
            TextEditKind.Insert => text.Insert(Index, Character.ToString()),
            TextEditKind.Delete => text.Remove(Index, 1),
            _ => text,
        };
    }

    /// <summary>Transforms this edit so that it preserves its intent when applied after a concurrent edit.</summary>
    /// <param name="other">The concurrent edit that was already applied.</param>
    public TextEdit After(TextEdit other) => (Kind, other.Kind) switch
    {
        (TextEditKind.None, _) or (_, TextEditKind.None) => this,
        (TextEditKind.Delete, TextEditKind.Delete) when Index == other.Index => None,
        (TextEditKind.Insert, TextEditKind.Insert) when other.InsertsBefore(this) => Moved(1),
        (TextEditKind.Delete, TextEditKind.Insert) when other.Index <= Index => Moved(1),
        (_, TextEditKind.Delete) when other.Index < Index => Moved(-1),
        _ => this,
    };

    private bool InsertsBefore(TextEdit other) => Index < other.Index || (Index == other.Index && Site < other.Site);

    private TextEdit Moved(int by) => new(Kind, Index + by, Character, Site);
}

/// <summary>The kinds of text edits.</summary>
public enum TextEditKind
{
    /// <summary>Does nothing, because a concurrent edit already made the change.</summary>
    None,

    /// <summary>Inserts a character.</summary>
    Insert,

    /// <summary>Deletes a character.</summary>
    Delete,
}
