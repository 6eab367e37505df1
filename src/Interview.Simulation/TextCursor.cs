using System.Globalization;

namespace Interview.Simulation;

/// <summary>A forward-only text scanner whose errors include the position.</summary>
/// <param name="start">The zero-based starting position.</param>
/// <param name="line">The first line's number, or null to omit line numbers for single-line text.</param>
internal sealed class TextCursor(string text, int start = 0, int? line = null)
{
    /// <summary>The zero-based index of the next character.</summary>
    public int Position { get; private set; } = start;

    public bool IsAtEnd => Position >= text.Length;

    /// <summary>The next character, or the character 0 at the end.</summary>
    public char Next => IsAtEnd ? '\0' : text[Position];

    /// <summary>The unread text.</summary>
    public ReadOnlySpan<char> Rest => text.AsSpan(Math.Min(Position, text.Length));

    /// <summary>Consumes and returns the given number of characters.</summary>
    public string Take(int count)
    {
        Position += count;
        return text[(Position - count)..Position];
    }

    /// <summary>Consumes the character if it comes next.</summary>
    public bool TryTake(char character)
    {
        var isNext = !IsAtEnd && Next == character;
        if (isNext)
        {
            Position++;
        }

        return isNext;
    }

    /// <summary>Consumes the string if it comes next.</summary>
    public bool TryTake(string expected)
    {
        var isNext = text.AsSpan(Position).StartsWith(expected, StringComparison.Ordinal);
        if (isNext)
        {
            Position += expected.Length;
        }

        return isNext;
    }

    /// <summary>Consumes zero or more characters that match a predicate.</summary>
    public string TakeWhile(Func<char, bool> isOfKind)
    {
        var from = Position;
        while (!IsAtEnd && isOfKind(Next))
        {
            Position++;
        }

        return text[from..Position];
    }

    /// <summary>Skips white space within a line, including non-breaking spaces.</summary>
    public void SkipBlanks() => TakeWhile(character => char.IsWhiteSpace(character) && character != '\n');

    /// <summary>Reads a word, up to white space, a semicolon, or the end of the text.</summary>
    /// <exception cref="FormatException">No word follows.</exception>
    public string ReadWord(string expected)
    {
        SkipBlanks();
        var word = TakeWhile(character => !char.IsWhiteSpace(character) && character != ';');
        if (word.Length == 0)
        {
            throw Fault(expected);
        }

        return word;
    }

    /// <summary>Reads an integer.</summary>
    /// <exception cref="FormatException">The integer is missing or too large.</exception>
    public long ReadInteger(string expected)
    {
        var from = Position;
        TryTake('-');
        TakeWhile(char.IsAsciiDigit);
        var digits = text.AsSpan(from, Position - from);
        if (!long.TryParse(digits, NumberStyles.AllowLeadingSign, CultureInfo.InvariantCulture, out var whole))
        {
            throw FaultAt(from, expected);
        }

        return whole;
    }

    /// <summary>Creates an exception that says what was expected at the current position.</summary>
    public FormatException Fault(string expected) => FaultAt(Position, expected);

    /// <summary>Creates an exception that says what was expected at a zero-based position.</summary>
    public FormatException FaultAt(int position, string expected)
    {
        var found = DescribeCharacter(position);
        return new FormatException($"{FormatPosition(position)}: expected {expected}, found {found}.");
    }

    private string DescribeCharacter(int position)
    {
        if (position >= text.Length)
        {
            return "the end";
        }

        return text[position] == '\n' ? "the end of the line" : $"\"{text[position]}\"";
    }

    private string FormatPosition(int position)
    {
        var before = text.AsSpan(0, Math.Min(position, text.Length));
        if (line is null && !text.Contains('\n', StringComparison.Ordinal))
        {
            return string.Create(CultureInfo.InvariantCulture, $"Character {before.Length + 1}");
        }

        var lineNumber = (line ?? 1) + before.Count('\n');
        var column = before.Length - before.LastIndexOf('\n');
        return string.Create(CultureInfo.InvariantCulture, $"Line {lineNumber}, column {column}");
    }
}
