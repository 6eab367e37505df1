using Markdig.Helpers;
using Markdig.Parsers;
using Markdig.Syntax;
using Markdig.Syntax.Inlines;

namespace Interview.Questions.Rendering;

/// <summary>Keeps the asterisks in <c>24*60*60</c>, <c>2**10</c>, and <c>2*n*m</c> from becoming emphasis.</summary>
public sealed class MultiplicationParser : InlineParser
{
    private const int MaxDistance = 80;

    public MultiplicationParser()
    {
        OpeningCharacters = ['*'];
    }

    /// <inheritdoc/>
    public override bool Match(InlineProcessor processor, ref StringSlice slice)
    {
        var length = slice.PeekChar(1) == '*' ? 2 : 1;
        var isBetweenDigits = char.IsAsciiDigit(slice.PeekCharExtra(-1)) && char.IsAsciiDigit(slice.PeekChar(length));
        if (!isBetweenDigits && !IsInProduct(slice))
        {
            return false;
        }

        var start = processor.GetSourcePosition(slice.Start, out var line, out var column);
        processor.Inline = new LiteralInline(new StringSlice(slice.Text, slice.Start, slice.Start + length - 1))
        {
            Span = new SourceSpan(start, start + length - 1),
            Line = line,
            Column = column,
        };
        slice.Start += length;
        return true;
    }

    /// <summary>Whether the current word has a digit, and an operand on both sides of each asterisk.</summary>
    private static bool IsInProduct(StringSlice slice)
    {
        var offset = 0;
        while (offset > -MaxDistance && !slice.PeekCharExtra(offset - 1).IsWhiteSpaceOrZero())
        {
            offset--;
        }

        var hasDigit = false;
        for (; offset < MaxDistance && !slice.PeekCharExtra(offset).IsWhiteSpaceOrZero(); offset++)
        {
            var current = slice.PeekCharExtra(offset);
            if (current == '*' && !AreOperands(slice.PeekCharExtra(offset - 1), slice.PeekCharExtra(offset + 1)))
            {
                return false;
            }

            hasDigit |= char.IsAsciiDigit(current);
        }

        return hasDigit;
    }

    private static bool AreOperands(char before, char after) =>
        (char.IsAsciiLetterOrDigit(before) || before is ')' or '%')
        && (char.IsAsciiLetterOrDigit(after) || after is '(' or '$');
}
