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
            var token = tokens.Take();
            var prefix = token.Text[..token.Text.AsSpan().IndexOfAny('"', '\'')].ToLowerInvariant();
            var quotes = Strings.GetQuote(token.Text.AsSpan(prefix.Length)).Length;
            _at = token.At.Start + prefix.Length + quotes;
            _end = token.At.End - quotes;
            _line = token.At.Line;
            _isRaw = prefix.Contains('r', StringComparison.Ordinal);
            parts.AddRange(
                prefix.Contains('b', StringComparison.Ordinal)
                    ? [new Call(new Intrinsic("_bytes"), [Text(source[_at.._end])], [])]
                : prefix.Contains('f', StringComparison.Ordinal) ? ParseParts(isSpec: false)
                : [Text(source[_at.._end])]);
        }

        return parts.Count > 1 && parts.Exists(part => part is Call { Function: Intrinsic("_bytes") })
            ? new Call(new Intrinsic("_join_bytes"), parts, [])
            : Concatenate(parts);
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
            if (next is not ('{' or '}') || (!isSpec && TryTake(next)))
            {
                text.Append(next);
                continue;
            }

            parts.Add(Text(text.ToString()));
            text.Clear();
            parts.AddRange(next == '{' ? ParseField() : throw Refuse("A single `}` isn't allowed. Write `}}`."));
        }

        parts.Add(Text(text.ToString()));
        return [.. parts.Where(part => part is not Literal { Value: "" })];
    }

    private List<Expression> ParseField()
    {
        tokens.Descend();
        var start = _at;
        SkipExpression();
        var inner = new TokenReader(new Lexer(source, new(start, _at, _line)).ReadExpression(), tokens.Depth);
        var value = new ExpressionParser(source, inner).ParseExpressionList();
        _ = inner.TryTake(TokenKind.End) ? 0 : throw inner.Unexpected("`}`");
        var label = TryTake('=') ? source[start.._at] : "";
        while (TryTake(' '))
        {
            label += " ";
        }

        var conversion = TryTake('!') && _at < _end ? source[_at++].ToString() : "";
        var spec = TryTake(':') ? Concatenate(ParseParts(isSpec: true)) : null;
        if (!TryTake('}') || conversion is not ("" or "r" or "s" or "a"))
        {
            throw Refuse("A placeholder in this f-string isn't closed properly.");
        }

        tokens.Depth--;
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

    private void SkipExpression()
    {
        for (var depth = 0; _at < _end; _at++)
        {
            var rest = source.AsSpan(_at.._end);
            if (rest is ['=' or '!' or '<' or '>', '=', ..])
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
            else
            {
                depth += rest[0] is '(' or '[' or '{' ? 1 : rest[0] is ')' or ']' or '}' ? -1 : 0;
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
