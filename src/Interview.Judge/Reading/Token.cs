using System.Runtime.InteropServices;

namespace Interview.Judge.Reading;

/// <summary>A Python token. An error token's text is its message.</summary>
internal sealed record Token(TokenKind Kind, string Text, Extent At);

internal enum TokenKind
{
    Name,
    Number,
    String,

    /// <summary>An operator, a bracket, or a keyword.</summary>
    Symbol,
    Newline,
    Indent,
    Dedent,
    End,

    /// <summary>
    /// A lexical error. It's reported only if the parser reaches it, because a skipped <c>__main__</c> block may
    /// contain anything.
    /// </summary>
    Fault,
}

/// <summary>A range of characters in the source, and its starting line.</summary>
[StructLayout(LayoutKind.Auto)]
internal readonly record struct Extent(int Start, int End, int Line);
