namespace Interview.Questions.Rendering;

/// <summary>
/// Checks limits before parsing, since both parsers take quadratic time in nesting depth (brackets, emphasis, quotes,
/// and lists) and paragraph length.
/// </summary>
internal static class TextLimits
{
    /// <summary>The maximum text length, in characters.</summary>
    public const int MaxLength = 64 * 1024;

    /// <summary>The maximum length of a register file, which grows with the bank and is read once.</summary>
    public const int MaxRegister = 1024 * 1024;

    /// <summary>The maximum number of characters between blank lines.</summary>
    public const int MaxParagraph = 8 * 1024;

    /// <summary>The maximum bracket nesting depth, far above that of real prose and code.</summary>
    public const int MaxDepth = 40;

    /// <summary>The maximum number of asterisks and underscores between blank lines.</summary>
    public const int MaxMarks = 500;

    /// <summary>Returns an error if Markdown text exceeds a limit, or null otherwise.</summary>
    public static TextFault? CheckMarkdown(string text)
    {
        if (text.Length > MaxLength)
        {
            return new TextFault(1, $"The text is longer than {MaxLength / 1024} KB.", "Split it.");
        }

        var lineNumber = 0;
        var depth = 0;
        var length = 0;
        var marks = 0;
        foreach (var line in text.AsSpan().EnumerateLines())
        {
            lineNumber++;
            if (line.IsWhiteSpace())
            {
                depth = 0;
                length = 0;
                marks = 0;
                continue;
            }

            length += line.Length;
            marks += line.Count('*') + line.Count('_');
            if (length > MaxParagraph)
            {
                return new TextFault(
                    lineNumber, $"A paragraph is longer than {MaxParagraph / 1024} KB.", "Split it with a blank line.");
            }

            var deepest = TrackDepth(line, "[(", "])", ref depth);
            if (deepest > MaxDepth || marks > MaxMarks || CountContainers(line) > MaxDepth)
            {
                return TooDeep(lineNumber);
            }
        }

        return null;
    }

    /// <summary>Returns an error if YAML text is nested too deeply, or null otherwise.</summary>
    public static TextFault? CheckYaml(string text)
    {
        var line = 1;
        var depth = 0;
        foreach (var yamlLine in text.AsSpan().EnumerateLines())
        {
            var deepest = TrackDepth(yamlLine, "[{", "]}", ref depth);
            if (deepest > MaxDepth)
            {
                return TooDeep(line);
            }

            line++;
        }

        return null;
    }

    /// <summary>Creates the error for text that's nested too deeply.</summary>
    public static TextFault TooDeep(int line) =>
        new(line, "The text is nested too deeply.", "Close any open markup, or reduce the nesting.");

    /// <summary>Updates the bracket depth across a line, and returns the greatest depth that it reaches.</summary>
    private static int TrackDepth(
        ReadOnlySpan<char> line, ReadOnlySpan<char> opening, ReadOnlySpan<char> closing, ref int depth)
    {
        // Most lines have no brackets, and a search is much faster than the loop.
        if (!line.ContainsAny(opening) && !line.ContainsAny(closing))
        {
            return depth;
        }

        var deepest = depth;
        foreach (var c in line)
        {
            if (opening.Contains(c))
            {
                depth++;
                deepest = Math.Max(deepest, depth);
            }
            else if (closing.Contains(c) && depth > 0)
            {
                depth--;
            }
        }

        return deepest;
    }

    /// <summary>How many quotes and lists a line opens, one within the other.</summary>
    private static int CountContainers(ReadOnlySpan<char> line)
    {
        var count = 0;
        foreach (var range in line.Split(' '))
        {
            var mark = line[range];
            var isQuote = mark.TrimStart('>').IsEmpty;
            var isListMarker = mark.TrimStart("0123456789") is "-" or "*" or "+" or "." or ")";
            if (!isQuote && !isListMarker)
            {
                break;
            }

            count += isQuote ? mark.Length : 1;
        }

        return count;
    }
}
