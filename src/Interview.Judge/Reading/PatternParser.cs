namespace Interview.Judge.Reading;

/// <summary>Parses the pattern of a <c>case</c> into a test that binds its names on the way (PEP 634).</summary>
internal sealed class PatternParser(TokenReader tokens, ExpressionParser expressions)
{
    private static readonly Literal True = new(true);

    /// <summary>Makes the test of a pattern for a subject, which is a variable.</summary>
    private delegate Expression Pattern(Name subject);

    /// <summary>Parses the pattern and guard after <c>case</c>.</summary>
    public Expression Case(Name subject)
    {
        var first = Item();
        var test = (tokens.IsNext(",") || first.IsStarred ? Sequence(first, end: null) : first.Pattern)(subject);
        return Library("bool", tokens.TryTake("if") ? All(test, expressions.ParseExpression()) : test);
    }

    private static Call Library(string name, params List<Expression> arguments) =>
        new(new Intrinsic(name), arguments, []);

    private static Literal Number(int number) => new(new System.Numerics.BigInteger(number));

    private static Expression All(params IEnumerable<Expression> tests) =>
        tests.Aggregate((left, right) => new Logical(IsOr: false, left, right));

    /// <summary>A test that assigns, and is always true.</summary>
    private static Logical Bind(Name name, Expression value) => new(
        IsOr: true, new Binary(Operator.Is, new Walrus(name, value), True), True);

    /// <summary>Applies a pattern to a part of the subject.</summary>
    private static Expression Inside(Name subject, Pattern pattern, Expression part) =>
        new Name(subject.Id + "'") is var inner ? All(Bind(inner, part), pattern(inner)) : True;

    private (Pattern Pattern, bool IsStarred) Item() =>
        tokens.TryTake("*") ? (Simple(), true) : (Alternatives(), false);

    private Pattern Alternatives() => Named(Either());

    private Pattern Either()
    {
        tokens.Descend();
        var first = Simple();
        if (tokens.TryTake("|") && Either() is var rest)
        {
            return subject => new Logical(IsOr: true, first(subject), rest(subject));
        }

        return first;
    }

    private Pattern Named(Pattern pattern) => tokens.TryTake("as") && new Name(tokens.TakeName()) is var name
        ? subject => All(pattern(subject), Bind(name, subject))
        : pattern;

    private Pattern Simple()
    {
        if (tokens.TryTake("[") || tokens.TryTake("("))
        {
            var end = tokens.Peek(-1).Text == "[" ? "]" : ")";
            var first = tokens.IsNext(end) ? default : Item();
            return end == ")" && first is { Pattern: not null, IsStarred: false } && tokens.TryTake(")")
                ? first.Pattern
                : Sequence(first, end);
        }

        if (tokens.TryTake("{"))
        {
            return Mapping();
        }

        var value = tokens.Next.Kind == TokenKind.Name ? Dotted() : expressions.Signed();
        return value switch
        {
            _ when tokens.TryTake("(") => Instance(value),
            Name("_") => _ => True,
            Name name => subject => Bind(name, subject),
            _ => subject => new Binary(value is Literal(null or bool) ? Operator.Is : Operator.Equal, subject, value),
        };
    }

    private Expression Dotted()
    {
        Expression value = new Name(tokens.TakeName());
        while (tokens.TryTake("."))
        {
            tokens.Descend();
            value = new Member(value, tokens.TakeName());
        }

        return value;
    }

    private Pattern Sequence((Pattern Pattern, bool IsStarred) first, string? end)
    {
        List<(Pattern Pattern, bool IsStarred)> items = first.Pattern is null ? [] : [first];
        while (tokens.TryTake(",") && !tokens.IsNext(end ?? ":") && !tokens.IsNext("if"))
        {
            items.Add(Item());
        }

        if (end is not null)
        {
            tokens.Expect(end);
        }

        var (count, star) = (Number(items.Count), Number(items.FindIndex(item => item.IsStarred)));
        return subject => new Name(subject.Id + "*") is var parts
            ? All([
                new Binary(
                    Operator.IsNot, new Walrus(parts, Library("_parts", subject, count, star)), new Literal(null)),
                .. items.Select((item, at) => Inside(subject, item.Pattern, new Subscript(parts, Number(at))))])
            : True;
    }

    private Pattern Mapping()
    {
        var entries = new List<(Expression Key, Pattern Pattern)>();
        while (!tokens.TryTake("}"))
        {
            var key = tokens.IsNext("**")
                ? throw tokens.Unsupported(
                    "The judge doesn't support `**` in a pattern. Read other keys below the `case`.")
                : expressions.Signed();
            tokens.Expect(":");
            entries.Add((key, Alternatives()));
            _ = tokens.TryTake(",") || tokens.IsNext("}") ? 0 : throw tokens.Unexpected("`,` or `}`");
        }

        return subject => All([
            Library("isinstance", subject, new Intrinsic("dict")),
            .. entries.Select(entry => All(
                new Binary(Operator.In, entry.Key, subject),
                Inside(subject, entry.Pattern, new Subscript(subject, entry.Key))))]);
    }

    private Pattern Instance(Expression owner)
    {
        var tests = new List<Pattern> { subject => Library("isinstance", subject, owner) };
        while (!tokens.TryTake(")"))
        {
            var keyword = tokens.Peek(1).Text == "=" ? new Literal(tokens.TakeName()) : null;
            var (at, pattern) =
                (Number(tests.Count - 1), keyword is null || tokens.TryTake("=") ? Alternatives() : null);
            tests.Add(subject => keyword is null
                ? Inside(subject, pattern!, Library("_argument", subject, owner, at))
                : All(
                    Library("hasattr", subject, keyword),
                    Inside(subject, pattern!, Library("getattr", subject, keyword))));
            _ = tokens.TryTake(",") || tokens.IsNext(")") ? 0 : throw tokens.Unexpected("`,` or `)`");
        }

        return subject => All(tests.Select(test => test(subject)));
    }
}
