namespace Interview.Judge.Reading;

/// <summary>Parses expressions by precedence climbing.</summary>
internal sealed partial class ExpressionParser(string source, TokenReader tokens)
{
    private const int OrLevel = 1;
    private const int AndLevel = 2;
    private const int NotLevel = 3;
    private const int CompareLevel = 4;
    private const int BitsLevel = 5;
    private const int XorLevel = 6;
    private const int BitAndLevel = 7;
    private const int ShiftLevel = 8;
    private const int SumLevel = 9;
    private const int ProductLevel = 10;
    private const int SignLevel = 11;
    private const int PowerLevel = 12;

    /// <summary>Returns a symbol's arithmetic operator and precedence, or null if it has none.</summary>
    public static (Operator Operator, int Level)? FindOperator(string symbol) => symbol switch
    {
        "|" => (Operator.Or, BitsLevel),
        "^" => (Operator.Xor, XorLevel),
        "&" => (Operator.And, BitAndLevel),
        "<<" => (Operator.ShiftLeft, ShiftLevel),
        ">>" => (Operator.ShiftRight, ShiftLevel),
        "+" => (Operator.Add, SumLevel),
        "-" => (Operator.Subtract, SumLevel),
        "*" => (Operator.Multiply, ProductLevel),
        "/" => (Operator.Divide, ProductLevel),
        "//" => (Operator.FloorDivide, ProductLevel),
        "%" => (Operator.Modulo, ProductLevel),
        "**" => (Operator.Power, PowerLevel),
        _ => null,
    };

    /// <summary>Parses one expression, or a comma-separated list as a tuple.</summary>
    public Expression ParseExpressionList() => tokens.IsNext("yield") ? ParseYield() : ParseCommaList(ParseItem);

    /// <summary>Parses the loop targets between <c>for</c> and <c>in</c>.</summary>
    public Expression ParseTargets() => ParseCommaList(() => tokens.IsNext("*") ? ParseItem() : ParseBinary(BitsLevel));

    /// <summary>Parses an atom with an optional sign.</summary>
    public Expression ParseSigned() => ParseBinary(SignLevel);

    /// <summary>Parses a single expression.</summary>
    public Expression ParseExpression()
    {
        var start = tokens.Next.At;
        var depth = tokens.Depth;
        tokens.Descend();
        var value = tokens.TryTake("lambda") ? ParseLambda(start) : ParseBinary(OrLevel);
        if (value is Name name && tokens.TryTake(":="))
        {
            value = tokens.WithExtent(start, new Walrus(name, ParseExpression()));
        }
        else if (tokens.TryTake("if"))
        {
            var test = ParseBinary(OrLevel);
            tokens.Expect("else");
            value = tokens.WithExtent(start, new Conditional(test, value, ParseExpression()));
        }

        tokens.Depth = depth;
        return value;
    }

    /// <summary>Parses a function's parameters up to ")", or a lambda's up to ":".</summary>
    public List<FunctionParameter> ParseParameters(string end)
    {
        var parameters = new List<FunctionParameter>();
        var defaultKind = ParameterKind.Positional;
        while (!tokens.IsNext(end))
        {
            var kind = ParseStars() ?? defaultKind;
            if (kind != ParameterKind.Positional)
            {
                defaultKind = ParameterKind.KeywordOnly;
            }

            if (tokens.TryTake("/"))
            {
                parameters = parameters.ConvertAll(parameter => parameter with { IsPositionalOnly = true });
            }
            else if (!IsBareStar(kind))
            {
                parameters.Add(ParseParameter(kind, end));
                RequireOrder(parameters);
            }

            if (!tokens.TryTake(","))
            {
                break;
            }
        }

        tokens.Expect(end);
        return parameters;
    }

    /// <summary>Whether a <c>*</c> has no name, and so only marks the start of the keyword-only parameters.</summary>
    private bool IsBareStar(ParameterKind kind) => kind == ParameterKind.Rest && tokens.IsNext(",");

    private ParameterKind? ParseStars()
    {
        if (tokens.TryTake("**"))
        {
            return ParameterKind.Keywords;
        }

        return tokens.TryTake("*") ? ParameterKind.Rest : null;
    }

    private FunctionParameter ParseParameter(ParameterKind kind, string end)
    {
        var name = tokens.TakeName();

        // An annotation is skipped. In a lambda, the colon ends the parameters instead.
        if (end == ")" && tokens.TryTake(":"))
        {
            ParseItem();
        }

        var defaultValue = tokens.TryTake("=") ? ParseExpression() : null;
        return new FunctionParameter(name, kind, defaultValue);
    }

    private void RequireOrder(List<FunctionParameter> parameters)
    {
        if (parameters is not [.., var before, var last])
        {
            return;
        }

        if (parameters.Count(each => each.Name == last.Name) > 1)
        {
            throw tokens.Refuse($"The parameter `{last.Name}` appears twice.");
        }

        // The kinds are declared in the order that Python requires, and nothing can follow `**kwargs`.
        if (before.Kind > last.Kind || before.Kind == ParameterKind.Keywords)
        {
            throw tokens.Refuse($"The parameter `{last.Name}` has to come before `{before.Name}`.");
        }

        if (before.Default is not null && last is { Kind: ParameterKind.Positional, Default: null })
        {
            throw tokens.Refuse($"The parameter `{last.Name}` needs a default, because `{before.Name}` has one.");
        }
    }

    private Expression ParseCommaList(Func<Expression> item)
    {
        var start = tokens.Next.At;
        var items = new List<Expression> { item() };
        if (!tokens.IsNext(","))
        {
            return items[0];
        }

        while (tokens.TryTake(",") && BeginsExpression())
        {
            items.Add(item());
        }

        return tokens.WithExtent(start, new Display(DisplayKind.Tuple, items));
    }

    public bool BeginsExpression() => tokens.Next.Kind is TokenKind.Name or TokenKind.Number or TokenKind.String
        || (tokens.Next.Kind == TokenKind.Symbol && tokens.Next.Text
            is "(" or "[" or "{" or "-" or "+" or "~" or "*" or "not" or "lambda" or "None" or "True" or "False"
            or "..." or "await" or "yield");

    private Expression ParseItem()
    {
        var start = tokens.Next.At;
        if (tokens.TryTake("*"))
        {
            return tokens.WithExtent(start, new Starred(ParseBinary(BitsLevel)));
        }

        return ParseExpression();
    }

    private Yield ParseYield()
    {
        var start = tokens.Take().At;
        if (tokens.IsNext("from"))
        {
            throw tokens.Unsupported("The judge supports `yield from` only as a standalone statement.");
        }

        var value = BeginsExpression() ? ParseCommaList(ParseItem) : new Literal(null);
        return tokens.WithExtent(start, new Yield(value));
    }

    private Routine ParseLambda(Extent start)
    {
        var parameters = ParseParameters(":");
        var body = ParseExpression();
        return tokens.WithExtent(
            start, new Routine(RoutineKind.Function, "<lambda>", parameters, [new Return(body) { At = body.At }]));
    }

    private Expression ParseBinary(int level)
    {
        var start = tokens.Next.At;
        var depth = tokens.Depth;
        var left = ParsePrefix(level);
        while (ParseInfix(left, level) is { } combined)
        {
            left = tokens.WithExtent(start, combined);
            tokens.Descend();
        }

        tokens.Depth = depth;
        return left;
    }

    private Expression ParsePrefix(int level)
    {
        var start = tokens.Next.At;
        if (level <= NotLevel && tokens.TryTake("not"))
        {
            tokens.Descend();
            return tokens.WithExtent(start, new Not(ParseBinary(NotLevel)));
        }

        if (!tokens.IsNext("-") && !tokens.IsNext("+") && !tokens.IsNext("~"))
        {
            return ParsePostfix();
        }

        var sign = tokens.Take().Text;
        tokens.Descend();
        var operand = ParseBinary(SignLevel);
        if (sign == "-" && operand is Literal { Value: System.Numerics.BigInteger whole })
        {
            return tokens.WithExtent(start, new Literal(-whole));
        }

        return tokens.WithExtent(start, new Call(new Intrinsic("vm_signed"), [new Literal(sign), operand], []));
    }

    private Expression? ParseInfix(Expression left, int level)
    {
        if (tokens.Next.Text is "@" or "@=" || (left is Literal && tokens.Next.Text is "j" or "J"))
        {
            throw tokens.Unsupported("The judge doesn't support matrices or complex numbers.");
        }

        if (tokens.Next.Kind != TokenKind.Symbol)
        {
            return null;
        }

        if (FindOperator(tokens.Next.Text) is { } arithmetic && arithmetic.Level >= level)
        {
            tokens.Take();
            tokens.Descend();

            // Only ** groups from the right, and its exponent can have a sign.
            var right = ParseBinary(arithmetic.Operator == Operator.Power ? SignLevel : arithmetic.Level + 1);
            tokens.Depth--;
            return new Binary(arithmetic.Operator, left, right);
        }

        if (level <= CompareLevel && ParseComparisons(left) is { } comparison)
        {
            return comparison;
        }

        if (level <= AndLevel && tokens.TryTake("and"))
        {
            return new Logical(IsOr: false, left, ParseBinary(NotLevel));
        }

        if (level <= OrLevel && tokens.TryTake("or"))
        {
            return new Logical(IsOr: true, left, ParseBinary(AndLevel));
        }

        return null;
    }

    private Expression? ParseComparisons(Expression left)
    {
        var links = new List<(Operator Operator, Expression Operand)>();
        while (ParseComparisonOperator() is { } comparison)
        {
            links.Add((comparison, ParseBinary(BitsLevel)));
        }

        return links.Count switch
        {
            0 => null,
            1 => new Binary(links[0].Operator, left, links[0].Operand),
            _ => new Chain(left, links),
        };
    }

    private Operator? ParseComparisonOperator()
    {
        if (tokens.IsNext("not") && tokens.Peek(1).Text == "in")
        {
            tokens.Position += 2;
            return Operator.NotIn;
        }

        if (tokens.TryTake("is"))
        {
            return tokens.TryTake("not") ? Operator.IsNot : Operator.Is;
        }

        if (tokens.Next.Kind != TokenKind.Symbol || FindComparison(tokens.Next.Text) is not { } comparison)
        {
            return null;
        }

        tokens.Take();
        return comparison;
    }

    private static Operator? FindComparison(string symbol) => symbol switch
    {
        "<" => Operator.Less,
        "<=" => Operator.LessOrEqual,
        ">" => Operator.Greater,
        ">=" => Operator.GreaterOrEqual,
        "==" => Operator.Equal,
        "!=" => Operator.NotEqual,
        "in" => Operator.In,
        _ => null,
    };

    private Expression ParsePostfix()
    {
        var start = tokens.Next.At;
        var value = tokens.WithExtent(start, ParseAtom());
        while (tokens.IsNext(".") || tokens.IsNext("(") || tokens.IsNext("["))
        {
            tokens.Descend();
            value = tokens.WithExtent<Expression>(start, tokens.Take().Text switch
            {
                "." => new MemberAccess(value, tokens.TakeName()),
                "(" => ParseArguments(value),
                _ => new Subscript(value, ExpectClosing("]", ParseCommaList(ParseSlice))),
            });
        }

        return value;
    }

    private Expression ParseSlice()
    {
        var start = tokens.Next.At;
        var first = tokens.IsNext(":") ? new Literal(null) : ParseExpression();
        if (!tokens.TryTake(":"))
        {
            return first;
        }

        var stop = ParseSliceBound();
        var step = tokens.TryTake(":") ? ParseSliceBound() : new Literal(null);
        return tokens.WithExtent(start, new Display(DisplayKind.Slice, [first, stop, step]));
    }

    private Expression ParseSliceBound() => BeginsExpression() ? ParseExpression() : new Literal(null);

    private T ExpectClosing<T>(string bracket, T value)
    {
        if (!tokens.TryTake(bracket))
        {
            throw tokens.Unexpected($"`,` or `{bracket}`");
        }

        return value;
    }
}
