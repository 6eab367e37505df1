using System.Runtime.InteropServices;

namespace Interview.Exchange.FreeText;

/// <summary>How a line is set off from plain text.</summary>
/// <param name="Depth">A heading's level, or how deeply a list item is indented.</param>
[StructLayout(LayoutKind.Auto)]
internal readonly record struct TextStyle(Marker Marker, int Depth = 0)
{
    /// <summary>Lines belong to the last line above them that has a lower rank.</summary>
    public int Rank => Marker switch
    {
        Marker.Heading => Depth,
        Marker.Summary => 7,
        Marker.Label => 8,
        Marker.Bold => 9,
        Marker.Number => 9 + (2 * Depth),
        Marker.Bullet => 10 + (2 * Depth),
        _ => int.MaxValue,
    };
}

internal enum Marker
{
    None,
    Heading,
    Summary,

    /// <summary>"Q:" or "Question 2".</summary>
    Label,
    Bold,
    Number,
    Bullet,
}
