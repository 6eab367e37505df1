namespace Interview.Judge.Reading;

// The statements that fit on one line.
internal sealed partial class Parser
{
    private List<Node> ParseLine()
    {
        var statements = new List<Node>();
        do
        {
            var start = _tokens.Next.At;
            statements.AddRange(ParseSimple().Select(statement => statement is Expression
                ? statement
                : _tokens.WithExtent(start, statement)));
        }
        while (_tokens.TryTake(";") && _tokens.Next.Kind != TokenKind.Newline);
        EndLine();
        return statements;
    }

    private void EndLine()
    {
        if (!_tokens.TryTake(TokenKind.Newline))
        {
            throw _tokens.Unexpected("the end of the line");
        }
    }

    private List<Node> ParseSimple()
    {
        if (_tokens.TryTake("pass"))
        {
            return [];
        }

        if (_tokens.TryTake("del"))
        {
            return [new Delete(_expressions.ParseExpressionList())];
        }

        if (_tokens.TryTake("global"))
        {
            return ParseEach(() => new Declare(_tokens.TakeName(), IsGlobal: true));
        }

        if (_tokens.TryTake("nonlocal"))
        {
            return ParseEach(() => new Declare(_tokens.TakeName(), IsGlobal: false));
        }

        if (_tokens.TryTake("import"))
        {
            return ParseEach(ParseImport);
        }

        if (_tokens.TryTake("from"))
        {
            return ParseImportFrom();
        }

        if (ParseControlFlow() is { } statement)
        {
            return [statement];
        }

        return ParseAssignment(_expressions.ParseExpressionList());
    }

    private Node? ParseControlFlow()
    {
        if (_tokens.TryTake("break"))
        {
            return new Break();
        }

        if (_tokens.TryTake("continue"))
        {
            return new Continue();
        }

        if (_tokens.TryTake("return"))
        {
            return new Return(_expressions.BeginsExpression() ? _expressions.ParseExpressionList() : None);
        }

        if (_tokens.TryTake("raise"))
        {
            return ParseRaise();
        }

        if (_tokens.TryTake("assert"))
        {
            var test = _expressions.ParseExpression();
            var message = _tokens.TryTake(",") ? _expressions.ParseExpression() : None;
            return new Assert(test, message);
        }

        if (_tokens.IsNext("yield") && _tokens.Peek(1).Text == "from")
        {
            return ParseYieldFrom();
        }

        return null;
    }

    private static Literal None => new(null);

    private static Call CallLibrary(string name, params string[] arguments) =>
        new(new Intrinsic(name), [.. arguments.Select(argument => new Literal(argument))], []);

    private List<Node> ParseEach(Func<Node> item)
    {
        var items = new List<Node> { item() };
        while (_tokens.TryTake(",") && !_tokens.IsNext(")"))
        {
            items.Add(item());
        }

        return items;
    }

    private Raise ParseRaise()
    {
        if (!_expressions.BeginsExpression())
        {
            return new Raise(Error: null);
        }

        var error = _expressions.ParseExpression();
        if (_tokens.TryTake("from"))
        {
            var cause = _expressions.ParseExpression();
            return new Raise(new Call(new Intrinsic("_caused"), [error, cause], []));
        }

        return new Raise(error);
    }

    /// <summary>Parses <c>yield from</c> into a loop that yields each item.</summary>
    private For ParseYieldFrom()
    {
        _tokens.Position += 2;
        return new(new Name(".item"), _expressions.ParseExpression(), [new Yield(new Name(".item"))], []);
    }

    private string ParseDottedName()
    {
        var name = _tokens.TakeName();
        while (_tokens.TryTake("."))
        {
            name += "." + _tokens.TakeName();
        }

        return name;
    }

    private Assign ParseImport()
    {
        var module = ParseDottedName();
        var alias = _tokens.TryTake("as") ? _tokens.TakeName() : null;
        if (alias is null)
        {
            module = module.Split('.')[0];
        }

        return new([new Name(alias ?? module)], CallLibrary("vm_import", module));
    }

    private List<Node> ParseImportFrom()
    {
        var at = _tokens.Next.At;
        var module = ParseDottedName();
        _tokens.Expect("import");
        if (_tokens.TryTake("*"))
        {
            return [CallLibrary("vm_import_all", module) with { At = at }];
        }

        var isParenthesized = _tokens.TryTake("(");
        var imports = ParseEach(() => ParseImportedName(module));
        if (isParenthesized)
        {
            _tokens.Expect(")");
        }

        return imports;
    }

    private Assign ParseImportedName(string module)
    {
        var name = _tokens.TakeName();
        var alias = _tokens.TryTake("as") ? _tokens.TakeName() : name;
        return new Assign([new Name(alias)], CallLibrary("vm_import", module, name));
    }

    private List<Node> ParseAssignment(Expression first)
    {
        if (_tokens.TryTake(":"))
        {
            return ParseAnnotation(first);
        }

        if (FindAugmentedOperator(_tokens.Next) is { } op)
        {
            _tokens.Take();
            return [new AugmentedAssign(first, op, _expressions.ParseExpressionList())];
        }

        var targetsAndValue = new List<Expression> { first };
        while (_tokens.TryTake("="))
        {
            targetsAndValue.Add(_expressions.ParseExpressionList());
        }

        return [targetsAndValue.Count == 1 ? first : new Assign(targetsAndValue[..^1], targetsAndValue[^1])];
    }

    private static Operator? FindAugmentedOperator(Token token)
    {
        if (token.Kind != TokenKind.Symbol || !token.Text.EndsWith('='))
        {
            return null;
        }

        return ExpressionParser.FindOperator(token.Text[..^1])?.Operator;
    }

    private List<Node> ParseAnnotation(Expression target)
    {
        var annotation = _expressions.ParseExpression();
        var kind = annotation is Subscript(var generic, _) ? generic : annotation;
        if (kind is Name("InitVar") or MemberAccess(_, "InitVar"))
        {
            throw new UnsupportedException(
                "The judge doesn't support `InitVar`. Make it an ordinary field.", target.At.Line);
        }

        var statements = new List<Node>();
        var isClassVariable = kind is Name("ClassVar") or MemberAccess(_, "ClassVar");
        if (target is Name name && !isClassVariable)
        {
            statements.Add(new Annotated(name.Id));
        }

        if (_tokens.TryTake("="))
        {
            statements.Add(new Assign([target], _expressions.ParseExpressionList()));
        }

        return statements;
    }
}
