using System.Collections.Immutable;

namespace Interview.Simulation.Histories.Formats;

/// <summary>A value in EDN, Clojure's data notation.</summary>
/// <param name="Kind">The value's kind.</param>
/// <param name="Text">The token or string; empty for collections.</param>
/// <param name="Items">A list's items, or a map's alternating keys and values.</param>
/// <param name="At">The zero-based starting position in the text.</param>
internal sealed record EdnValue(EdnKind Kind, string Text, ImmutableArray<EdnValue> Items, int At)
{
    /// <summary>Returns a map's value for a key, or null.</summary>
    public EdnValue? Find(string key)
    {
        for (var i = 0; i + 1 < Items.Length; i += 2)
        {
            if (Items[i].Text == key)
            {
                return Items[i + 1];
            }
        }

        return null;
    }

    /// <summary>Formats the value for a history: strings unquoted, and lists as <c>[1 2]</c>.</summary>
    public override string ToString() =>
        Kind is EdnKind.Word or EdnKind.Text ? Text : $"[{string.Join(' ', Items)}]";
}

/// <summary>The kinds of EDN values that the parser distinguishes.</summary>
internal enum EdnKind
{
    /// <summary>A number, a keyword such as <c>:read</c>, <c>nil</c>, true or false.</summary>
    Word,

    /// <summary>A quoted string.</summary>
    Text,

    /// <summary>A vector, a list or a set.</summary>
    List,

    /// <summary>A map or a record.</summary>
    Map,
}
