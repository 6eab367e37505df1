namespace Interview.Exchange.Unused;

/// <summary>A piece of an imported file: a line, a paragraph, a cell, or a field.</summary>
/// <param name="Line">The line or row where it starts, from 1.</param>
/// <param name="Text">The text, as the user would recognize it.</param>
public sealed record SourceText(int Line, string Text)
{
    /// <summary>Where it is, such as "Cell C4", or null if the line is enough to find it.</summary>
    public string? Location { get; init; }

    /// <summary>The text without the format's syntax. A question that has these words has lost nothing.</summary>
    public string Content { get; init; } = Text;
}
