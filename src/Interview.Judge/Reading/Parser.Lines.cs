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

    private void EndLine() =>
        _ = _tokens.TryTake(TokenKind.Newline) ? 0 : throw _tokens.Unexpected("the end of the line");

    private List<Node> ParseSimple()
    {
        if (_tokens.TryTake("pass"))
        {
            return [];
        }

        if (_tokens.TryTake("break"))
        {
            return [new Break()];
        }

        if (_tokens.TryTake("continue"))
        {
            return [new Continue()];
        }

        if (_tokens.TryTake("return"))
        {
            return [new Return(_expressions.BeginsExpression() ? _expressions.ParseExpressionList() : None)];
        }

        if (_tokens.TryTake("raise"))
        {
            return [ParseRaise()];
        }

        if (_tokens.TryTake("assert"))
        {
            return [new Assert(
                _expressions.ParseExpression(), _tokens.TryTake(",") ? _expressions.ParseExpression() : None)];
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

        if (_tokens.IsNext("yield") && _tokens.Peek(1).Text == "from")
        {
            return [ParseYieldFrom()];
        }

        return ParseAssignment(_expressions.ParseExpressionList());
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
        var error = _expressions.BeginsExpression() ? _expressions.ParseExpression() : null;
        return new(error is not null && _tokens.TryTake("from")
            ? new Call(new Intrinsic("_caused"), [error, _expressions.ParseExpression()], [])
            : error);
    }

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
        var imports = ParseEach(() => _tokens.TakeName() is var name && _tokens.TryTake("as")
            ? new Assign([new Name(_tokens.TakeName())], CallLibrary("vm_import", module, name))
            : new Assign([new Name(name)], CallLibrary("vm_import", module, name)));
        if (isParenthesized)
        {
            _tokens.Expect(")");
        }

        return imports;
    }

    private List<Node> ParseAssignment(Expression first)
    {
        if (_tokens.TryTake(":"))
        {
            return ParseAnnotation(first);
        }

        if (_tokens.Next is { Kind: TokenKind.Symbol, Text: [.. var symbol, '='] }
            && ExpressionParser.FindOperator(symbol) is var (op, _))
        {
            _tokens.Take();
            return [new AugmentedAssign(first, op, _expressions.ParseExpressionList())];
        }

        var all = new List<Expression> { first };
        while (_tokens.TryTake("="))
        {
            all.Add(_expressions.ParseExpressionList());
        }

        return [all.Count == 1 ? first : new Assign(all[..^1], all[^1])];
    }

    private List<Node> ParseAnnotation(Expression target)
    {
        var annotation = _expressions.ParseExpression();
        var kind = annotation is Subscript(var generic, _) ? generic : annotation;
        var isField = kind is Name("InitVar") or Member(_, "InitVar")
            ? throw new UnsupportedException(
                "The judge doesn't support `InitVar`. Make it an ordinary field.", target.At.Line)
            : kind is not (Name("ClassVar") or Member(_, "ClassVar"));
        List<Node> statements = target is Name(var name) && isField ? [new Annotated(name)] : [];
        return _tokens.TryTake("=")
            ? [.. statements, new Assign([target], _expressions.ParseExpressionList())]
            : statements;
    }
}
