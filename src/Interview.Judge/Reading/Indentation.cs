namespace Interview.Judge.Reading;

/// <summary>Converts leading whitespace to indent and dedent tokens.</summary>
/// <remarks>As in CPython, indentation must be consistent whether a tab is eight columns wide or one.</remarks>
internal sealed class Indentation
{
    private const int TabWidth = 8;

    private readonly Stack<(int Wide, int Narrow)> _openLevels = new([(0, 0)]);

    /// <summary>Returns the indent or dedent tokens for a line's leading whitespace.</summary>
    public List<Token> Enter(string margin, Extent at)
    {
        var narrow = margin.Count(each => each != '\f');
        var wide = MeasureWithWideTabs(margin);
        var mixedTabsError = new Token(
            TokenKind.Fault, "The indentation mixes tabs and spaces. Use four spaces for each level.", at);
        if (wide > _openLevels.Peek().Wide)
        {
            var isConsistent = narrow > _openLevels.Peek().Narrow;
            _openLevels.Push((wide, narrow));
            var indent = new Token(TokenKind.Indent, "", at);
            return isConsistent ? [indent] : [mixedTabsError, indent];
        }

        var tokens = new List<Token>();
        var hasTabs = wide != narrow || _openLevels.Peek().Wide != _openLevels.Peek().Narrow;
        while (wide < _openLevels.Peek().Wide)
        {
            _openLevels.Pop();
            tokens.Add(new(TokenKind.Dedent, "", at));
        }

        if ((wide, narrow) != _openLevels.Peek())
        {
            tokens.Add(hasTabs
                ? mixedTabsError
                : mixedTabsError with { Text = "The indentation doesn't match any outer block." });
        }

        return tokens;
    }

    private static int MeasureWithWideTabs(string margin)
    {
        var width = 0;
        foreach (var character in margin)
        {
            if (character == '\t')
            {
                width += TabWidth - (width % TabWidth);
            }
            else if (character == ' ')
            {
                width++;
            }
        }

        return width;
    }
}
