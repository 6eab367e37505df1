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
        var isSequence = tokens.IsNext(",") || first.IsStarred;
        var pattern = isSequence ? ParseSequence(first, end: null) : first.Pattern;
        var test = pattern(subject);
        if (tokens.TryTake("if"))
        {
            test = All(test, expressions.ParseExpression());
        }

        return CallLibrary("bool", test);
    }

    private static Call CallLibrary(string name, params List<Expression> arguments) =>
        new(new Intrinsic(name), arguments, []);

    private static Literal Number(int number) => new(new System.Numerics.BigInteger(number));

    /// <summary>Joins one or more tests with <c>and</c>.</summary>
    private static Expression All(params List<Expression> tests)
    {
        var joined = tests[0];
        foreach (var test in tests.Skip(1))
        {
            joined = new Logical(IsOr: false, joined, test);
        }

        return joined;
    }

    /// <summary>A test that assigns, and is always true.</summary>
    private static Logical Bind(Name name, Expression value) => new(
        IsOr: true, new Binary(Operator.Is, new Walrus(name, value), True), True);

    /// <summary>Applies a pattern to a part of the subject.</summary>
    private static Expression MatchPart(Name subject, Pattern pattern, Expression part)
    {
        var inner = new Name(subject.Id + "'");
        return All(Bind(inner, part), pattern(inner));
    }

    private static Expression MatchSequence(Name subject, List<(Pattern Pattern, bool IsStarred)> items)
    {
        var count = Number(items.Count);
        var starIndex = Number(items.FindIndex(item => item.IsStarred));
        var parts = new Name(subject.Id + "*");
        var split = new Walrus(parts, CallLibrary("_parts", subject, count, starIndex));
        var hasParts = new Binary(Operator.IsNot, split, new Literal(null));
        var partTests = items.Select((item, at) => MatchPart(subject, item.Pattern, new Subscript(parts, Number(at))));
        return All([hasParts, .. partTests]);
    }

    private (Pattern Pattern, bool IsStarred) ParseItem()
    {
        if (tokens.TryTake("*"))
        {
            return (ParseSimple(), IsStarred: true);
        }

        return (ParseAlternatives(), IsStarred: false);
    }

    private Pattern ParseAlternatives() => ParseAs(ParseOr());

    private Pattern ParseOr()
    {
        tokens.Descend();
        var first = ParseSimple();
        if (!tokens.TryTake("|"))
        {
            return first;
        }

        var rest = ParseOr();
        return subject => new Logical(IsOr: true, first(subject), rest(subject));
    }

    private Pattern ParseAs(Pattern pattern)
    {
        if (!tokens.TryTake("as"))
        {
            return pattern;
        }

        var name = new Name(tokens.TakeName());
        return subject => All(pattern(subject), Bind(name, subject));
    }

    private Pattern ParseSimple()
    {
        if (tokens.TryTake("["))
        {
            return ParseBracketed("]");
        }

        if (tokens.TryTake("("))
        {
            return ParseBracketed(")");
        }

        if (tokens.TryTake("{"))
        {
            return ParseMapping();
        }

        var value = tokens.Next.Kind == TokenKind.Name ? ParseDottedName() : expressions.ParseSigned();
        if (tokens.TryTake("("))
        {
            return ParseInstance(value);
        }

        return value switch
        {
            Name("_") => _ => True,
            Name name => subject => Bind(name, subject),
            Literal(null or bool) => subject => new Binary(Operator.Is, subject, value),
            _ => subject => new Binary(Operator.Equal, subject, value),
        };
    }

    private Pattern ParseBracketed(string end)
    {
        if (tokens.IsNext(end))
        {
            return ParseSequence(first: null, end);
        }

        // Without a comma or a star, parentheses only group.
        var first = ParseItem();
        if (end == ")" && !first.IsStarred && tokens.TryTake(")"))
        {
            return first.Pattern;
        }

        return ParseSequence(first, end);
    }

    private Expression ParseDottedName()
    {
        Expression value = new Name(tokens.TakeName());
        while (tokens.TryTake("."))
        {
            tokens.Descend();
            value = new MemberAccess(value, tokens.TakeName());
        }

        return value;
    }

    private Pattern ParseSequence((Pattern Pattern, bool IsStarred)? first, string? end)
    {
        var items = new List<(Pattern Pattern, bool IsStarred)>();
        if (first is not null)
        {
            items.Add(first.Value);
        }

        while (tokens.TryTake(",") && !tokens.IsNext(end ?? ":") && !tokens.IsNext("if"))
        {
            items.Add(ParseItem());
        }

        if (end is not null)
        {
            tokens.Expect(end);
        }

        return subject => MatchSequence(subject, items);
    }

    private Pattern ParseMapping()
    {
        var entries = new List<(Expression Key, Pattern Pattern)>();
        while (!tokens.TryTake("}"))
        {
            if (tokens.IsNext("**"))
            {
                throw tokens.Unsupported(
                    "The judge doesn't support `**` in a pattern. Read other keys below the `case`.");
            }

            var key = expressions.ParseSigned();
            tokens.Expect(":");
            entries.Add((key, ParseAlternatives()));
            ExpectCommaUnlessAt("}");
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
            var isKeyword = tokens.Peek(1).Text == "=";
            tests.Add(isKeyword ? ParseKeywordArgument() : ParsePositionalArgument(owner, tests.Count - 1));
            ExpectCommaUnlessAt(")");
        }

        return subject => All([.. tests.Select(test => test(subject))]);
    }

    private Pattern ParsePositionalArgument(Expression owner, int position)
    {
        var pattern = ParseAlternatives();
        return subject => MatchPart(subject, pattern, CallLibrary("_argument", subject, owner, Number(position)));
    }

    private Pattern ParseKeywordArgument()
    {
        var keyword = new Literal(tokens.TakeName());
        tokens.Expect("=");
        var pattern = ParseAlternatives();
        return subject => All(
            CallLibrary("hasattr", subject, keyword),
            MatchPart(subject, pattern, CallLibrary("getattr", subject, keyword)));
    }

    private void ExpectCommaUnlessAt(string bracket)
    {
        if (!tokens.TryTake(",") && !tokens.IsNext(bracket))
        {
            throw tokens.Unexpected($"`,` or `{bracket}`");
        }
    }
}
