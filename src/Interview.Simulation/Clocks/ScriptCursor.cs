using System.Globalization;

namespace Interview.Simulation.Clocks;

/// <summary>A forward-only scanner that skips white space before each token.</summary>
internal sealed class ScriptCursor(string text)
{
    private int _next;

    public bool IsAtEnd => SkipBlanks() == text.Length;

    /// <summary>Creates a parse exception for a position in the text.</summary>
    /// <param name="position">The index of the character; the message counts from 1.</param>
    /// <param name="what">The error description.</param>
    public static FormatException Fault(int position, string what) =>
        new(string.Create(CultureInfo.InvariantCulture, $"Character {position + 1}: {what}"));

    /// <summary>Creates an exception that says what was expected at the next character.</summary>
    public FormatException Expected(string what)
    {
        var found = IsAtEnd ? "the end" : $"\"{text[_next]}\"";
        return Fault(_next, $"expected {what}, found {found}.");
    }

    /// <summary>Skips white space and returns the new position.</summary>
    public int SkipBlanks()
    {
        while (_next < text.Length && char.IsWhiteSpace(text[_next]))
        {
            _next++;
        }

        return _next;
    }

    public bool IsAt(char character) => !IsAtEnd && text[_next] == character;

    public bool TryTake(char character)
    {
        if (!IsAt(character))
        {
            return false;
        }

        _next++;
        return true;
    }

    public void Take(char character, string what)
    {
        if (!TryTake(character))
        {
            throw Expected(what);
        }
    }

    /// <summary>Consumes a keyword, unless it is only the prefix of a longer name.</summary>
    public bool TryTakeWord(string word)
    {
        var end = SkipBlanks() + word.Length;
        var startsWithWord = text.AsSpan(_next).StartsWith(word, StringComparison.Ordinal);
        var nameContinues = end < text.Length && IsNameCharacter(text[end]);
        if (!startsWithWord || nameContinues)
        {
            return false;
        }

        _next = end;
        return true;
    }

    public string ReadName(string what)
    {
        var start = SkipBlanks();
        while (_next < text.Length && IsNameCharacter(text[_next]))
        {
            _next++;
        }

        if (_next == start)
        {
            throw Expected(what);
        }

        return text[start.._next];
    }

    public long ReadNumber(string what)
    {
        var start = SkipBlanks();
        if (IsAt('-'))
        {
            _next++;
        }

        while (_next < text.Length && char.IsAsciiDigit(text[_next]))
        {
            _next++;
        }

        var digits = text.AsSpan(start.._next);
        if (!long.TryParse(digits, NumberStyles.AllowLeadingSign, CultureInfo.InvariantCulture, out var number))
        {
            throw Fault(start, $"expected {what}, a whole number.");
        }

        return number;
    }

    private static bool IsNameCharacter(char character) => char.IsAsciiLetterOrDigit(character) || character == '-';
}
