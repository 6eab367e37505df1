using Markdig.Helpers;
using Markdig.Parsers;
using Markdig.Syntax;

namespace Interview.Questions.Rendering;

/// <summary>Reads <c>2^n^</c> and <c>x~i~</c>.</summary>
/// <remarks>
/// Markdig's extension treats any two carets as delimiters, which would break "2^10 slots in 2^4 groups".
/// </remarks>
internal sealed class ScriptParser : InlineParser
{
    private const char Raised = '^';
    private const char Lowered = '~';

    public ScriptParser()
    {
        OpeningCharacters = [Raised, Lowered];
    }

    /// <inheritdoc/>
    public override bool Match(InlineProcessor processor, ref StringSlice slice)
    {
        var delimiter = slice.CurrentChar;
        var length = 0;
        while (ScriptText.IsPart(slice.PeekChar(length + 1)))
        {
            length++;
        }

        var letters = slice.Text.Substring(slice.Start + 1, length);
        var isRaised = delimiter == Raised;
        var isClosed = slice.PeekChar(length + 1) == delimiter;
        var charBefore = slice.PeekCharExtra(-1);
        var charAfter = slice.PeekChar(length + 2);
        if (!isClosed || !ScriptText.Fits(isRaised, charBefore, letters, charAfter))
        {
            return false;
        }

        var start = processor.GetSourcePosition(slice.Start, out var line, out var column);
        processor.Inline = new ScriptInline(isRaised, letters)
        {
            Span = new SourceSpan(start, processor.GetSourcePosition(slice.Start + length + 1)),
            Line = line,
            Column = column,
        };
        slice.Start += length + 2;
        return true;
    }
}
