using System.Collections.Frozen;
using System.Text.RegularExpressions;

namespace Interview.Judge.Reading;

/// <summary>Splits Python into tokens, as chapter 2 of the Python Language Reference says.</summary>
/// <param name="source">The text, with line feeds.</param>
/// <param name="within">The part of it to read.</param>
internal sealed partial class Lexer(string source, Extent within)
{
    private static readonly FrozenSet<string> Keywords = FrozenSet.Create(
        StringComparer.Ordinal,
        ("False None True and as assert async await break class continue def del elif else except finally for from "
        + "global if import in is lambda nonlocal not or pass raise return try while with yield").Split(' '));

    private readonly List<Token> _tokens = [];
    private readonly Stack<int> _openBracketIndexes = new();
    private readonly Indentation _indentation = new();
    private int _position = within.Start;
    private int _line = within.Line;

    /// <summary>Tokenizes a sequence of statements.</summary>
    public List<Token> ReadLines()
    {
        while (_position < within.End)
        {
            var start = _position;
            var afterIndentation = source.AsSpan(_position..within.End).TrimStart(" \t\f");
            _position = within.End - afterIndentation.Length;
            if (_position < within.End && source[_position] is not ('#' or '\n'))
            {
                _tokens.AddRange(_indentation.Enter(source[start.._position], new(start, _position, _line)));
            }

            ReadLine();
        }

        _tokens.AddRange(_indentation.Enter("", new(_position, _position, _line)));
        Add(TokenKind.End, 0);
        return _tokens;
    }

    /// <summary>Tokenizes an expression in an f-string.</summary>
    public List<Token> ReadExpression()
    {
        while (_position < within.End)
        {
            ReadToken();
        }

        Add(TokenKind.End, 0);
        return _tokens;
    }

    // No alternative backtracks, and a time limit would make verdicts depend on the machine.
    [GeneratedRegex("""
        \G(?:(?<skip>[ \t\f\n]|\\\n|\#[^\n]*)
        |(?<string>(?i:[rbuf]|rb|br|fr|rf)?['"])
        |(?<name>[\p{L}_][\p{L}\p{Mn}\p{Nd}_]*)
        |(?<number>0[xXoObB][0-9a-fA-F_]+|(?:[0-9][0-9_]*\.?[0-9_]*|\.[0-9][0-9_]*)(?:[eE][-+]?[0-9]+)?)
        |(?<symbol>\.\.\.|->|:=|!=|(?:\*\*|//|<<|>>|[-+*/%&|^<>=@])=?|[~()\[\]{},:.;]))
        """, RegexOptions.IgnorePatternWhitespace | RegexOptions.ExplicitCapture, Timeout.Infinite)]
    private static partial Regex Word { get; }

    private void ReadLine()
    {
        var tokenCountBefore = _tokens.Count;
        while (_position < within.End && (source[_position] != '\n' || _openBracketIndexes.Count > 0))
        {
            ReadToken();
        }

        if (_openBracketIndexes.TryPeek(out var open))
        {
            var bracket = _tokens[open];
            _tokens[open] = new(TokenKind.Fault, $"The `{bracket.Text}` on this line is never closed.", bracket.At);
        }

        if (_tokens.Count > tokenCountBefore)
        {
            Add(TokenKind.Newline, 0);
        }

        // Skip the line feed, unless the text ends here.
        Skip(Math.Min(1, within.End - _position));
    }

    private void ReadToken()
    {
        var word = Word.Match(source, _position, within.End - _position);
        if (!word.Success)
        {
            EmitError(SyntaxAdvice.OnCharacter(source.AsSpan(_position)));
        }
        else if (word.Groups["skip"].Success)
        {
            Skip(word.Length);
        }
        else if (word.Groups["string"].Success)
        {
            ReadString(word.Length - 1);
        }
        else if (word.Groups["symbol"].Success)
        {
            ReadSymbol(word.Value);
        }
        else if (word.Groups["number"].Success)
        {
            Add(TokenKind.Number, word.Length);
        }
        else
        {
            var kind = Keywords.Contains(word.Value) ? TokenKind.Symbol : TokenKind.Name;
            Add(kind, word.Length);
        }
    }

    private void ReadString(int prefixLength)
    {
        var isFormatted = source.AsSpan(_position, prefixLength).ContainsAny('f', 'F');
        var length = Strings.MeasureLiteral(source.AsSpan((_position + prefixLength)..within.End), isFormatted);
        if (length < 0)
        {
            EmitError("The string on this line is never closed.");
            return;
        }

        Add(TokenKind.String, prefixLength + length);
    }

    private void ReadSymbol(string symbol)
    {
        if (symbol is "(" or "[" or "{")
        {
            _openBracketIndexes.Push(_tokens.Count);
        }
        else if (symbol is ")" or "]" or "}")
        {
            var opening = symbol switch
            {
                ")" => "(",
                "]" => "[",
                _ => "{",
            };
            if (!_openBracketIndexes.TryPop(out var open) || _tokens[open].Text != opening)
            {
                EmitError($"This `{symbol}` has no matching `{opening}`.");
                return;
            }
        }

        Add(TokenKind.Symbol, symbol.Length);
    }

    /// <summary>Emits an error token and skips the rest of the line.</summary>
    private void EmitError(string message)
    {
        _tokens.Add(new(TokenKind.Fault, message, new(_position, _position, _line)));
        _openBracketIndexes.Clear();
        var lineBreak = source.IndexOf('\n', _position + 1, within.End - _position - 1);
        var end = lineBreak < 0 ? within.End : lineBreak;
        Skip(end - _position);
    }

    private void Add(TokenKind kind, int length)
    {
        _tokens.Add(new(kind, source.Substring(_position, length), new(_position, _position + length, _line)));
        Skip(length);
    }

    private void Skip(int length)
    {
        _line += source.AsSpan(_position, length).Count('\n');
        _position += length;
    }
}
