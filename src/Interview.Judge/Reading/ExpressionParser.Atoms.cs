using System.Globalization;
using System.Numerics;

namespace Interview.Judge.Reading;

// Literals, brackets, comprehensions, and the arguments of calls.
internal sealed partial class ExpressionParser
{
    /// <summary>Parses a call's arguments, starting after the opening parenthesis.</summary>
    public Call ParseArguments(Expression function)
    {
        var positional = new List<Expression>();
        var named = new List<(string? Keyword, Expression Value)>();
        while (!tokens.IsNext(")"))
        {
            if (tokens.TryTake("**"))
            {
                named.Add((null, ParseExpression()));
            }
            else if (tokens.Next.Kind == TokenKind.Name && tokens.Peek(1) is { Kind: TokenKind.Symbol, Text: "=" })
            {
                tokens.Position += 2;
                named.Add((tokens.Peek(-2).Text, ParseExpression()));
            }
            else
            {
                var item = named.Count == 0 || tokens.IsNext("*")
                    ? ParseItem()
                    : throw tokens.Refuse("A positional argument can't follow a keyword argument.");
                positional.Add(tokens.IsNext("for") ? ParseComprehension(item, collector: null) : item);
            }

            if (!tokens.TryTake(","))
            {
                break;
            }
        }

        return Closed(")", positional.Exists(each => each is Starred) || named.Exists(each => each.Keyword is null)
            ? CallLibrary("vm_apply", function, new Display(DisplayKind.Tuple, positional), MergeDicts(
                named.Select(each =>
                    (each.Keyword is null ? null : (Expression)new Literal(each.Keyword), each.Value))))
            : new(function, [.. positional, .. named.Select(each => each.Value)], [.. named.Select(n => n.Keyword!)]));
    }

    private static Call CallLibrary(string name, params List<Expression> arguments) =>
        new(new Intrinsic(name), arguments, []);

    /// <summary>Builds a dict expression in which entries without a key are unpacked with <c>**</c>.</summary>
    private static Call MergeDicts(
        IEnumerable<(Expression? Key, Expression Value)> entries) => CallLibrary("vm_merged", [
        .. entries.Select(each =>
            each.Key is null ? each.Value : new Display(DisplayKind.Dict, [each.Key, each.Value])),
    ]);

    private Expression ParseAtom() => tokens.Next switch
    {
        { Kind: TokenKind.Name } => new Name(tokens.Take().Text),
        { Kind: TokenKind.Number } => new Literal(ParseNumber(tokens.Take())),
        { Kind: TokenKind.String } => new StringParser(source, tokens).ParseAdjacent(),
        _ when tokens.TryTake("None") => new Literal(null),
        _ when tokens.TryTake("...") => new Intrinsic("Ellipsis"),
        _ when tokens.TryTake("True") => new Literal(true),
        _ when tokens.TryTake("False") => new Literal(false),
        _ when tokens.TryTake("(") => Closed(")", ParseParenthesized()),
        _ when tokens.TryTake("[") =>
            Closed("]", tokens.IsNext("]")
                ? new Display(DisplayKind.List, [])
                : ParseItems(DisplayKind.List, ParseItem(), "]")),
        _ when tokens.TryTake("{") => Closed("}", ParseBraced()),
        _ => throw tokens.Unexpected("a value"),
    };

    private static object ParseNumber(Token token)
    {
        var text = token.Text.Replace("_", "", StringComparison.Ordinal).ToLowerInvariant();
        var radix = text switch { ['0', 'x', ..] => 16, ['0', 'o', ..] => 8, ['0', 'b', ..] => 2, _ => 10 };
        if (radix == 10 && text.AsSpan().ContainsAny('.', 'e'))
        {
            return double.Parse(text, CultureInfo.InvariantCulture);
        }

        var digits = text[(radix == 10 ? 0 : 2)..].Select(digit => digit - (digit > '9' ? 'a' - 10 : '0')).ToList();
        if (digits.Count is > 0 and <= 1000 && digits.Max() < radix && (radix != 10 || digits is [> 0, ..]
            || digits.Max() == 0))
        {
            return digits.Aggregate(BigInteger.Zero, (number, digit) => (number * radix) + digit);
        }

        throw new RefusedException("The judge can't parse this number.", token.At.Line);
    }

    private Expression ParseParenthesized()
    {
        if (tokens.IsNext(")") || tokens.IsNext("yield"))
        {
            return tokens.IsNext(")") ? new Display(DisplayKind.Tuple, []) : ParseYield();
        }

        var first = ParseItem();
        return tokens.IsNext(",") || tokens.IsNext("for") ? ParseItems(DisplayKind.Tuple, first, ")") : first;
    }

    private Expression ParseItems(DisplayKind kind, Expression first, string bracket)
    {
        if (tokens.IsNext("for"))
        {
            return ParseComprehension(first, kind == DisplayKind.Tuple ? null : kind);
        }

        var items = new List<Expression> { first };
        while (tokens.TryTake(",") && !tokens.IsNext(bracket))
        {
            items.Add(ParseItem());
        }

        return new Display(kind, items);
    }

    private Expression ParseBraced()
    {
        var entries = new List<(Expression? Key, Expression Value)>();
        while (!tokens.IsNext("}"))
        {
            var key = tokens.TryTake("**") ? null : ParseItem();
            if (key is not null && entries.Count == 0 && !tokens.IsNext(":"))
            {
                return ParseItems(DisplayKind.Set, key, "}");
            }

            entries.Add((key, key is null || tokens.TryTake(":") ? ParseExpression() : throw tokens.Unexpected("`:`")));
            if (entries is [({ } only, var value)] && tokens.IsNext("for"))
            {
                return ParseComprehension(
                    new Display(DisplayKind.Tuple, [only, value]) { At = only.At }, DisplayKind.Dict);
            }

            if (!tokens.TryTake(","))
            {
                break;
            }
        }

        return entries.Exists(each => each.Key is null)
            ? MergeDicts(entries)
            : new Display(DisplayKind.Dict, [.. entries.SelectMany(each => new[] { each.Key!, each.Value })]);
    }

    /// <summary>
    /// Parses a comprehension into a call to a looping function, which is a generator if there's no collector.
    /// </summary>
    private Call ParseComprehension(Expression element, DisplayKind? collector)
    {
        var items = new Name(".items");
        var result = new Name(".result");
        var depth = tokens.Depth;
        Expression innermost = collector is null ? new Yield(element) : CallLibrary("vm_collect", result, element);
        var loop = (For)ParseClauses(innermost with { At = element.At });
        tokens.Depth = depth;
        List<Node> body = collector is null
            ? [loop with { Items = items }]
            : [new Assign([result], new Display(DisplayKind.List, [])), loop with { Items = items },
                new Return(result)];
        var function = new Routine(RoutineKind.Comprehension, "<comprehension>", [new(items.Id)], body);
        var call = new Call(function, [loop.Items], []);
        return tokens.WithExtent(element.At, collector switch
        {
            DisplayKind.Set => CallLibrary("set", call),
            DisplayKind.Dict => CallLibrary("dict", call),
            _ => call,
        });
    }

    private Node ParseClauses(Node innermost)
    {
        var start = tokens.Next.At;
        tokens.Descend();
        if (tokens.TryTake("if"))
        {
            return new If(ParseBinary(OrLevel), [ParseClauses(innermost)], []) { At = start };
        }

        if (!tokens.TryTake("for"))
        {
            return innermost;
        }

        var target = ParseTargets();
        tokens.Expect("in");
        return new For(target, ParseBinary(OrLevel), [ParseClauses(innermost)], []) { At = start };
    }
}
