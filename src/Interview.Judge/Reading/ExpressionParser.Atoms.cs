using System.Globalization;
using System.Numerics;

namespace Interview.Judge.Reading;

// Literals, brackets, comprehensions, and the arguments of calls.
internal sealed partial class ExpressionParser
{
    private const int MaxDigits = 1000;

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
                var keyword = tokens.TakeName();
                tokens.Expect("=");
                named.Add((keyword, ParseExpression()));
            }
            else if (named.Count > 0 && !tokens.IsNext("*"))
            {
                throw tokens.Refuse("A positional argument can't follow a keyword argument.");
            }
            else
            {
                var item = ParseItem();
                positional.Add(tokens.IsNext("for") ? ParseComprehension(item, collector: null) : item);
            }

            if (!tokens.TryTake(","))
            {
                break;
            }
        }

        return ExpectClosing(")", BuildCall(function, positional, named));
    }

    private static Call BuildCall(
        Expression function, List<Expression> positional, List<(string? Keyword, Expression Value)> named)
    {
        var hasUnpacking = positional.Exists(each => each is Starred) || named.Exists(each => each.Keyword is null);
        if (hasUnpacking)
        {
            var entries = named.Select(each => ToEntry(each.Keyword, each.Value));
            return CallLibrary("vm_apply", function, new Display(DisplayKind.Tuple, positional), MergeDicts(entries));
        }

        var values = named.Select(each => each.Value);
        var keywords = named.Select(each => each.Keyword!);
        return new Call(function, [.. positional, .. values], [.. keywords]);

        static (Expression? Key, Expression Value) ToEntry(string? keyword, Expression value) =>
            (keyword is null ? null : new Literal(keyword), value);
    }

    private static Call CallLibrary(string name, params List<Expression> arguments) =>
        new(new Intrinsic(name), arguments, []);

    /// <summary>Builds a dict expression in which entries without a key are unpacked with <c>**</c>.</summary>
    private static Call MergeDicts(IEnumerable<(Expression? Key, Expression Value)> entries)
    {
        var dicts = entries.Select(
            each => each.Key is null ? each.Value : new Display(DisplayKind.Dict, [each.Key, each.Value]));
        return CallLibrary("vm_merged", [.. dicts]);
    }

    private Expression ParseAtom() => tokens.Next switch
    {
        { Kind: TokenKind.Name } => new Name(tokens.Take().Text),
        { Kind: TokenKind.Number } => new Literal(ParseNumber(tokens.Take())),
        { Kind: TokenKind.String } => new StringParser(source, tokens).ParseAdjacent(),
        { Kind: TokenKind.Symbol, Text: "None" or "True" or "False" or "..." } => ParseConstant(),
        { Kind: TokenKind.Symbol, Text: "(" or "[" or "{" } => ParseBracketed(),
        _ => throw tokens.Unexpected("a value"),
    };

    private Expression ParseConstant() => tokens.Take().Text switch
    {
        "None" => new Literal(null),
        "True" => new Literal(true),
        "False" => new Literal(false),
        _ => new Intrinsic("Ellipsis"),
    };

    private Expression ParseBracketed() => tokens.Take().Text switch
    {
        "(" => ExpectClosing(")", ParseParenthesized()),
        "[" => ExpectClosing("]", ParseList()),
        _ => ExpectClosing("}", ParseBraced()),
    };

    private static object ParseNumber(Token token)
    {
        var text = token.Text.Replace("_", "", StringComparison.Ordinal).ToLowerInvariant();
        var radix = text switch { ['0', 'x', ..] => 16, ['0', 'o', ..] => 8, ['0', 'b', ..] => 2, _ => 10 };
        if (radix == 10 && text.AsSpan().ContainsAny('.', 'e'))
        {
            return double.Parse(text, CultureInfo.InvariantCulture);
        }

        var prefixLength = radix == 10 ? 0 : 2;
        var digits = text[prefixLength..].Select(GetDigitValue).ToList();
        if (!AreValidDigits(digits, radix))
        {
            throw new RefusedException("The judge can't parse this number.", token.At.Line);
        }

        var number = BigInteger.Zero;
        foreach (var digit in digits)
        {
            number = (number * radix) + digit;
        }

        return number;
    }

    private static int GetDigitValue(char digit) => digit > '9' ? digit - 'a' + 10 : digit - '0';

    private static bool AreValidDigits(List<int> digits, int radix)
    {
        if (digits.Count is 0 or > MaxDigits || digits.Max() >= radix)
        {
            return false;
        }

        // In Python, a decimal integer can start with a zero only if it is zero.
        return radix != 10 || digits[0] > 0 || digits.Max() == 0;
    }

    private Expression ParseParenthesized()
    {
        if (tokens.IsNext(")"))
        {
            return new Display(DisplayKind.Tuple, []);
        }

        if (tokens.IsNext("yield"))
        {
            return ParseYield();
        }

        var first = ParseItem();
        if (tokens.IsNext(",") || tokens.IsNext("for"))
        {
            return ParseItems(DisplayKind.Tuple, first, ")");
        }

        return first;
    }

    private Expression ParseList()
    {
        if (tokens.IsNext("]"))
        {
            return new Display(DisplayKind.List, []);
        }

        return ParseItems(DisplayKind.List, ParseItem(), "]");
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

            if (key is not null && !tokens.TryTake(":"))
            {
                throw tokens.Unexpected("`:`");
            }

            var value = ParseExpression();
            entries.Add((key, value));
            if (key is not null && entries.Count == 1 && tokens.IsNext("for"))
            {
                var pair = new Display(DisplayKind.Tuple, [key, value]) { At = key.At };
                return ParseComprehension(pair, DisplayKind.Dict);
            }

            if (!tokens.TryTake(","))
            {
                break;
            }
        }

        if (entries.Exists(each => each.Key is null))
        {
            return MergeDicts(entries);
        }

        return new Display(DisplayKind.Dict, [.. entries.SelectMany(each => new[] { each.Key!, each.Value })]);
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
        List<Node> body = [loop with { Items = items }];
        if (collector is not null)
        {
            body = [new Assign([result], new Display(DisplayKind.List, [])), .. body, new Return(result)];
        }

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
