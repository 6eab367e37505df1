using System.Globalization;

namespace Interview.Simulation.Programs;

/// <summary>Tokenizes one line of a program and reports errors by column.</summary>
/// <param name="line">The text of the line.</param>
/// <param name="number">Its number, from 1.</param>
/// <param name="texts">Collects the text literals.</param>
internal sealed class LineReader(string line, int number, TextValues texts)
{
    private int _at;

    public bool IsAtEnd
    {
        get
        {
            SkipBlanks();
            return _at == line.Length;
        }
    }

    /// <summary>Where the next token begins, as an index into the line.</summary>
    public int At
    {
        get
        {
            SkipBlanks();
            return _at;
        }
    }

    public bool IsAtDigit => !IsAtEnd && char.IsAsciiDigit(line[_at]);

    /// <summary>Consumes a keyword or operator if it comes next.</summary>
    public bool TryTake(string token)
    {
        SkipBlanks();
        if (!line.AsSpan(_at).StartsWith(token, StringComparison.Ordinal))
        {
            return false;
        }

        var end = _at + token.Length;
        if (char.IsAsciiLetter(token[0]) && end < line.Length && IsWordLetter(line[end]))
        {
            return false;
        }

        _at = end;
        return true;
    }

    public void Expect(string token, string where)
    {
        if (!TryTake(token))
        {
            throw Expected($"\"{token}\" {where}");
        }
    }

    public void ExpectEnd()
    {
        if (!IsAtEnd)
        {
            throw Expected("the end of the line");
        }
    }

    public string ReadName(string meaning)
    {
        SkipBlanks();
        var end = _at;
        while (end < line.Length && (char.IsAsciiLetterOrDigit(line[end]) || line[end] == '_'))
        {
            end++;
        }

        var name = line[_at..end];
        if (!ProgramRules.IsName(name))
        {
            throw Expected(meaning);
        }

        _at = end;
        return name;
    }

    public long ReadNumber()
    {
        SkipBlanks();
        var end = _at < line.Length && line[_at] == '-' ? _at + 1 : _at;
        while (end < line.Length && char.IsAsciiDigit(line[end]))
        {
            end++;
        }

        if (!long.TryParse(
                line.AsSpan(_at, end - _at), NumberStyles.AllowLeadingSign, CultureInfo.InvariantCulture, out var value)
            || ProgramRules.IsTooLarge(value))
        {
            throw Expected($"a number from -{ProgramRules.MaxLiteral} to {ProgramRules.MaxLiteral}");
        }

        _at = end;
        return value;
    }

    /// <summary>Reads a number, or a text in single quotes.</summary>
    public Literal ReadLiteral()
    {
        if (!TryTake("'"))
        {
            return new Literal(ReadNumber());
        }

        if (line[_at..].Split('\'', 2) is not [var text, _] || !TextValues.IsValid(text))
        {
            throw Expected($"up to {ProgramRules.MaxNameLength} letters, digits, and spaces, and a closing quote");
        }

        _at += text.Length + 1;
        return new Literal(texts.GetOrAdd(text)) { Text = text };
    }

    public long ReadPositiveNumber()
    {
        var at = At;
        return ReadNumber() is var number and > 0 ? number : throw Fault(at, "expected a number of 1 or more.");
    }

    /// <summary>Reads text in double quotes, or returns null if none comes next.</summary>
    public string? TryReadText()
    {
        if (!TryTake("\""))
        {
            return null;
        }

        var start = _at;
        var end = line.IndexOf('"', start);
        if (end < 0)
        {
            throw Fault(start - 1, "this text has no closing quotation mark.");
        }

        if (line[start..end].EnumerateRunes().Any(rune => rune.Value is < ' ' or (>= 0xFFFD and <= 0xFFFF)))
        {
            throw Fault(start, "this text has a character that can't be displayed.");
        }

        _at = end + 1;
        return line[start..end];
    }

    public string ReadText() => TryReadText() ?? throw Expected("a text in straight double quotes");

    public Expression ReadExpression()
    {
        Expression expression = ReadTerm();
        while (true)
        {
            if (TryTake("+"))
            {
                expression = new Sum(expression, ReadTerm());
            }
            else if (TryTake("-"))
            {
                expression = new Difference(expression, ReadTerm());
            }
            else
            {
                return expression;
            }
        }
    }

    public Condition ReadCondition()
    {
        var left = ReadExpression();
        Comparison? sign = true switch
        {
            _ when TryTake("!=") => Comparison.NotEqual,
            _ when TryTake("<=") => Comparison.AtMost,
            _ when TryTake(">=") => Comparison.AtLeast,
            _ when TryTake("=") => Comparison.Equal,
            _ when TryTake("<") => Comparison.Less,
            _ when TryTake(">") => Comparison.Greater,
            _ => null,
        };
        return sign is { } found
            ? new Condition(left, found, ReadExpression())
            : throw Expected("one of the operators = != < <= > >=");
    }

    public FormatException Expected(string what) => At < line.Length
        ? Fault(_at, $"expected {what}, found \"{line[_at..Math.Min(line.Length, _at + 12)]}\".")
        : Fault(_at, $"expected {what}, found the end of the line.");

    public FormatException Fault(int at, string text) => new(
        string.Create(CultureInfo.InvariantCulture, $"Line {number}, column {at + 1}: {text}"));

    private Term ReadTerm()
    {
        var at = At;
        return at < line.Length && (char.IsAsciiDigit(line[at]) || line[at] is '-' or '\'')
            ? ReadLiteral()
            : new Named(ReadName("a name or a number"));
    }

    private void SkipBlanks()
    {
        while (_at < line.Length && line[_at] is ' ' or '\t')
        {
            _at++;
        }
    }

    private static bool IsWordLetter(char letter) => char.IsAsciiLetterOrDigit(letter) || letter is '_' or '-';
}
