using System.Text;

namespace Interview.Judge.Reading;

/// <summary>Parses adjacent string literals, including f-strings.</summary>
internal sealed class StringParser(string source, TokenReader tokens)
{
    private int _at;
    private int _end;
    private int _line;
    private bool _isRaw;

    public Expression ParseAdjacent()
    {
        var parts = new List<Expression>();
        while (tokens.Next.Kind == TokenKind.String)
        {
            parts.AddRange(ParseLiteral(tokens.Take()));
        }

        if (parts.Count > 1 && parts.Exists(part => part is Call { Function: Intrinsic("_bytes") }))
        {
            return new Call(new Intrinsic("_join_bytes"), parts, []);
        }

        return Concatenate(parts);
    }

    private List<Expression> ParseLiteral(Token token)
    {
        var prefix = token.Text[..token.Text.AsSpan().IndexOfAny('"', '\'')].ToLowerInvariant();
        var quotes = Strings.GetQuote(token.Text.AsSpan(prefix.Length)).Length;
        _at = token.At.Start + prefix.Length + quotes;
        _end = token.At.End - quotes;
        _line = token.At.Line;
        _isRaw = prefix.Contains('r', StringComparison.Ordinal);
        if (prefix.Contains('b', StringComparison.Ordinal))
        {
            return [new Call(new Intrinsic("_bytes"), [Text(source[_at.._end])], [])];
        }

        if (prefix.Contains('f', StringComparison.Ordinal))
        {
            return ParseParts(isSpec: false);
        }

        return [Text(source[_at.._end])];
    }

    private static Expression Concatenate(List<Expression> parts)
    {
        if (parts is [Call only])
        {
            return only;
        }

        if (parts.TrueForAll(part => part is Literal))
        {
            return new Literal(string.Concat(parts.Select(part => ((Literal)part).Value)));
        }

        return new Call(new Intrinsic("vm_concatenated"), parts, []);
    }

    private Literal Text(string text)
    {
        if (!_isRaw && text.Contains(@"\N{", StringComparison.Ordinal))
        {
            throw new UnsupportedException(
                "The judge doesn't support named Unicode escapes. Write the character itself.", _line);
        }

        return new(_isRaw ? text : Strings.Unescape(text, _line));
    }

    private List<Expression> ParseParts(bool isSpec)
    {
        var parts = new List<Expression>();
        var text = new StringBuilder();
        while (_at < _end && !(isSpec && source[_at] == '}'))
        {
            var next = source[_at++];
            var isBrace = next is '{' or '}';
            var isDoubledBrace = isBrace && !isSpec && TryTake(next);
            if (!isBrace || isDoubledBrace)
            {
                text.Append(next);
                continue;
            }

            parts.Add(Text(text.ToString()));
            text.Clear();
            if (next == '}')
            {
                throw Refuse("A single `}` isn't allowed. Write `}}`.");
            }

            parts.AddRange(ParseField());
        }

        parts.Add(Text(text.ToString()));
        return [.. parts.Where(part => part is not Literal { Value: "" })];
    }

    private List<Expression> ParseField()
    {
        tokens.Descend();
        var start = _at;
        var value = ParseFieldExpression();
        var label = TryTake('=') ? source[start.._at] : "";
        while (TryTake(' '))
        {
            label += " ";
        }

        var conversion = ParseConversion();
        var spec = TryTake(':') ? Concatenate(ParseParts(isSpec: true)) : null;
        if (!TryTake('}') || conversion is not ("" or "r" or "s" or "a"))
        {
            throw Refuse("A placeholder in this f-string isn't closed properly.");
        }

        tokens.Depth--;
        // As in Python, a field such as {x=} shows the repr unless it has a conversion or a format.
        if (label.Length > 0 && conversion.Length == 0 && spec is null)
        {
            conversion = "r";
        }

        if (conversion.Length != 0)
        {
            value = new Call(new Intrinsic(conversion == "s" ? "str" : "repr"), [value], []);
        }

        return [new Literal(label), new Call(new Intrinsic("format"), [value, spec ?? new Literal("")], [])];
    }

    private Expression ParseFieldExpression()
    {
        var start = _at;
        SkipExpression();
        var inner = new TokenReader(new Lexer(source, new(start, _at, _line)).ReadExpression(), tokens.Depth);
        var value = new ExpressionParser(source, inner).ParseExpressionList();
        if (!inner.TryTake(TokenKind.End))
        {
            throw inner.Unexpected("`}`");
        }

        return value;
    }

    /// <summary>Returns the letter after <c>!</c>, or an empty string if the field has no conversion.</summary>
    private string ParseConversion()
    {
        if (!TryTake('!') || _at >= _end)
        {
            return "";
        }

        var letter = source[_at];
        _at++;
        return letter.ToString();
    }

    private void SkipExpression()
    {
        for (var depth = 0; _at < _end; _at++)
        {
            var rest = source.AsSpan(_at.._end);
            var isTwoCharacterComparison = rest is ['=' or '!' or '<' or '>', '=', ..];
            if (isTwoCharacterComparison)
            {
                _at++;
            }
            else if (depth == 0 && rest[0] is '}' or '!' or ':' or '=')
            {
                return;
            }
            else if (rest[0] is '"' or '\'')
            {
                _at += Math.Max(0, Strings.MeasureLiteral(rest, isFormatted: false) - 1);
            }
            else if (rest[0] is '(' or '[' or '{')
            {
                depth++;
            }
            else if (rest[0] is ')' or ']' or '}')
            {
                depth--;
            }
        }
    }

    private bool TryTake(char expected)
    {
        var isNext = _at < _end && source[_at] == expected;
        if (isNext)
        {
            _at++;
        }

        return isNext;
    }

    private RefusedException Refuse(string message) => new(message, _line);
}
