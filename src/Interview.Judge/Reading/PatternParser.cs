namespace Interview.Judge.Reading;

/// <summary>Parses the pattern of a <c>case</c> into a test that binds its names on the way (PEP 634).</summary>
internal sealed class PatternParser(TokenReader tokens, ExpressionParser expressions)
{
    private static readonly Literal True = new(true);

    /// <summary>Makes the test of a pattern for a subject, which is a variable.</summary>
    private delegate Expression Pattern(Name subject);

    /// <summary>Parses the pattern and guard after <c>case</c>.</summary>
    public Expression ParseCase(Name subject)
    {
        var first = ParseItem();
        var test = (tokens.IsNext(",") || first.IsStarred ? ParseSequence(first, end: null) : first.Pattern)(subject);
        return CallLibrary("bool", tokens.TryTake("if") ? All(test, expressions.ParseExpression()) : test);
    }

    private static Call CallLibrary(string name, params List<Expression> arguments) =>
        new(new Intrinsic(name), arguments, []);

    private static Literal Number(int number) => new(new System.Numerics.BigInteger(number));

    private static Expression All(params IEnumerable<Expression> tests) =>
        tests.Aggregate((left, right) => new Logical(IsOr: false, left, right));

    /// <summary>A test that assigns, and is always true.</summary>
    private static Logical Bind(Name name, Expression value) => new(
        IsOr: true, new Binary(Operator.Is, new Walrus(name, value), True), True);

    /// <summary>Applies a pattern to a part of the subject.</summary>
    private static Expression MatchPart(Name subject, Pattern pattern, Expression part) =>
        new Name(subject.Id + "'") is var inner ? All(Bind(inner, part), pattern(inner)) : True;

    private (Pattern Pattern, bool IsStarred) ParseItem() =>
        tokens.TryTake("*") ? (ParseSimple(), true) : (ParseAlternatives(), false);

    private Pattern ParseAlternatives() => ParseAs(ParseOr());

    private Pattern ParseOr()
    {
        tokens.Descend();
        var first = ParseSimple();
        if (tokens.TryTake("|") && ParseOr() is var rest)
        {
            return subject => new Logical(IsOr: true, first(subject), rest(subject));
        }

        return first;
    }

    private Pattern ParseAs(Pattern pattern) => tokens.TryTake("as") && new Name(tokens.TakeName()) is var name
        ? subject => All(pattern(subject), Bind(name, subject))
        : pattern;

    private Pattern ParseSimple()
    {
        if (tokens.TryTake("[") || tokens.TryTake("("))
        {
            var end = tokens.Peek(-1).Text == "[" ? "]" : ")";
            var first = tokens.IsNext(end) ? default : ParseItem();
            return end == ")" && first is { Pattern: not null, IsStarred: false } && tokens.TryTake(")")
                ? first.Pattern
                : ParseSequence(first, end);
        }

        if (tokens.TryTake("{"))
        {
            return ParseMapping();
        }

        var value = tokens.Next.Kind == TokenKind.Name ? ParseDottedName() : expressions.ParseSigned();
        return value switch
        {
            _ when tokens.TryTake("(") => ParseInstance(value),
            Name("_") => _ => True,
            Name name => subject => Bind(name, subject),
            _ => subject => new Binary(value is Literal(null or bool) ? Operator.Is : Operator.Equal, subject, value),
        };
    }

    private Expression ParseDottedName()
    {
        Expression value = new Name(tokens.TakeName());
        while (tokens.TryTake("."))
        {
            tokens.Descend();
            value = new Member(value, tokens.TakeName());
        }

        return value;
    }

    private Pattern ParseSequence((Pattern Pattern, bool IsStarred) first, string? end)
    {
        List<(Pattern Pattern, bool IsStarred)> items = first.Pattern is null ? [] : [first];
        while (tokens.TryTake(",") && !tokens.IsNext(end ?? ":") && !tokens.IsNext("if"))
        {
            items.Add(ParseItem());
        }

        if (end is not null)
        {
            tokens.Expect(end);
        }

        var count = Number(items.Count);
        var star = Number(items.FindIndex(item => item.IsStarred));
        return subject => new Name(subject.Id + "*") is var parts
            ? All([
                new Binary(
                    Operator.IsNot, new Walrus(parts, CallLibrary("_parts", subject, count, star)), new Literal(null)),
                .. items.Select((item, at) => MatchPart(subject, item.Pattern, new Subscript(parts, Number(at))))])
            : True;
    }

    private Pattern ParseMapping()
    {
        var entries = new List<(Expression Key, Pattern Pattern)>();
        while (!tokens.TryTake("}"))
        {
            var key = tokens.IsNext("**")
                ? throw tokens.Unsupported(
                    "The judge doesn't support `**` in a pattern. Read other keys below the `case`.")
                : expressions.ParseSigned();
            tokens.Expect(":");
            entries.Add((key, ParseAlternatives()));
            _ = tokens.TryTake(",") || tokens.IsNext("}") ? 0 : throw tokens.Unexpected("`,` or `}`");
        }

        return subject => All([
            CallLibrary("isinstance", subject, new Intrinsic("dict")),
            .. entries.Select(entry => All(
                new Binary(Operator.In, entry.Key, subject),
                MatchPart(subject, entry.Pattern, new Subscript(subject, entry.Key))))]);
    }

    private Pattern ParseInstance(Expression owner)
    {
        var tests = new List<Pattern> { subject => CallLibrary("isinstance", subject, owner) };
        while (!tokens.TryTake(")"))
        {
            var keyword = tokens.Peek(1).Text == "=" ? new Literal(tokens.TakeName()) : null;
            var at = Number(tests.Count - 1);
            var pattern = keyword is null || tokens.TryTake("=") ? ParseAlternatives() : null;
            tests.Add(subject => keyword is null
                ? MatchPart(subject, pattern!, CallLibrary("_argument", subject, owner, at))
                : All(
                    CallLibrary("hasattr", subject, keyword),
                    MatchPart(subject, pattern!, CallLibrary("getattr", subject, keyword))));
            _ = tokens.TryTake(",") || tokens.IsNext(")") ? 0 : throw tokens.Unexpected("`,` or `)`");
        }

        return subject => All(tests.Select(test => test(subject)));
    }
}
