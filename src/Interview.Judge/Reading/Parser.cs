namespace Interview.Judge.Reading;

/// <summary>Parses a Python file. This part handles compound statements; Parser.Lines.cs handles simple ones.</summary>
internal sealed partial class Parser
{
    private readonly TokenReader _tokens;
    private readonly ExpressionParser _expressions;

    private Parser(string source)
    {
        _tokens = new(new Lexer(source, new(0, source.Length, 1)).ReadLines());
        _expressions = new(source, _tokens);
    }

    /// <summary>Parses source code with LF line endings into a module.</summary>
    /// <exception cref="RefusedException">The source is invalid or uses unsupported Python.</exception>
    public static Routine Parse(string source)
    {
        try
        {
            var body = new Parser(source).ParseStatements(until: TokenKind.End);
            return new(RoutineKind.Module, "<module>", [], body) { At = new(0, source.Length, 1) };
        }
        catch (RefusedException refusal) when (refusal is not UnsupportedException)
        {
            throw SyntaxAdvice.Improve(refusal, source);
        }
    }

    private List<Node> ParseStatements(TokenKind until)
    {
        var statements = new List<Node>();
        while (!_tokens.TryTake(until) && !_tokens.TryTake(TokenKind.End))
        {
            var start = _tokens.Next.At;
            var depth = _tokens.Depth;
            _tokens.Descend();
            if (IsAtMainGuard())
            {
                SkipBlock();
            }
            else if (ParseCompound() is { } compound)
            {
                statements.Add(compound with { At = start });
            }
            else
            {
                statements.AddRange(ParseLine());
            }

            _tokens.Depth = depth;
        }

        return statements;
    }

    /// <summary>Whether <c>if __name__ == "__main__":</c> is next. Its block is skipped without being parsed.</summary>
    private bool IsAtMainGuard() =>
        _tokens.IsNext("if")
        && _tokens.Peek(1).Text == "__name__"
        && _tokens.Peek(2).Text == "=="
        && _tokens.Peek(3).Text is "\"__main__\"" or "'__main__'";

    /// <summary>Skips a line and the block below it.</summary>
    private void SkipBlock()
    {
        var depth = 0;
        while (_tokens.Peek(0).Kind != TokenKind.End)
        {
            var kind = _tokens.Peek(0).Kind;
            _tokens.Position++;
            if (kind == TokenKind.Indent)
            {
                depth++;
            }
            else if (kind == TokenKind.Dedent)
            {
                depth--;
            }

            var endsLineOrBlock = kind is TokenKind.Newline or TokenKind.Dedent;
            if (depth == 0 && endsLineOrBlock && _tokens.Peek(0).Kind != TokenKind.Indent)
            {
                break;
            }
        }
    }

    private List<Node> ParseBlock()
    {
        _tokens.Expect(":");
        if (!_tokens.TryTake(TokenKind.Newline))
        {
            return ParseLine();
        }

        if (!_tokens.TryTake(TokenKind.Indent))
        {
            throw new RefusedException(
                "This line needs an indented block below it. Write `pass` if there's nothing to do.",
                _tokens.Peek(-1).At.Line);
        }

        return ParseStatements(until: TokenKind.Dedent);
    }

    private List<Node> ParseElse() => _tokens.TryTake("else") ? ParseBlock() : [];

    private Node? ParseCompound()
    {
        if (_tokens.TryTake("if"))
        {
            return ParseIf();
        }

        if (_tokens.TryTake("while"))
        {
            return new While(_expressions.ParseExpression(), ParseBlock(), ParseElse());
        }

        if (_tokens.TryTake("for"))
        {
            return ParseFor();
        }

        if (_tokens.TryTake("try"))
        {
            return ParseTry();
        }

        if (_tokens.TryTake("with"))
        {
            return ParseWith();
        }

        if (IsAtDefinition())
        {
            return ParseDefinition();
        }

        if (IsAtMatch())
        {
            return ParseMatch();
        }

        return null;
    }

    /// <summary>Whether <c>match</c> is the keyword here: only then does its line end with a colon.</summary>
    private bool IsAtMatch()
    {
        if (_tokens.Next is not { Kind: TokenKind.Name, Text: "match" })
        {
            return false;
        }

        var ahead = 0;
        while (_tokens.Peek(ahead + 1).Kind is not (TokenKind.Newline or TokenKind.End))
        {
            ahead++;
        }

        return _tokens.Peek(ahead).Text == ":";
    }

    /// <summary>Parses a <c>match</c> into an assignment to a hidden variable and an <c>if</c> for each case.</summary>
    private If ParseMatch()
    {
        var keyword = _tokens.Take();
        var subject = new Name($".match{keyword.At.Start}");
        var assignment = new Assign([subject], _expressions.ParseExpressionList());
        _tokens.Expect(":");
        EndLine();
        if (!_tokens.TryTake(TokenKind.Indent))
        {
            throw _tokens.Unexpected("an indented `case`");
        }

        return new(new Literal(true), [assignment, ParseCase(subject)], []);
    }

    private If ParseCase(Name subject)
    {
        var start = _tokens.Next.At;
        var depth = _tokens.Depth;
        if (_tokens.Next.Text != "case")
        {
            throw _tokens.Unexpected("`case`");
        }

        _tokens.Take();
        var test = _tokens.WithExtent(start, new PatternParser(_tokens, _expressions).ParseCase(subject));
        _tokens.Depth = depth;
        _tokens.Descend();
        var body = ParseBlock();
        var isLastCase = _tokens.TryTake(TokenKind.Dedent);
        List<Node> otherwise = isLastCase ? [] : [ParseCase(subject)];
        return new If(test, body, otherwise) { At = start };
    }

    private If ParseIf()
    {
        _tokens.Descend();
        var start = _tokens.Next.At;
        var test = _expressions.ParseExpression();
        var body = ParseBlock();
        var otherwise = _tokens.TryTake("elif") ? [ParseIf()] : ParseElse();
        return new If(test, body, otherwise) { At = start };
    }

    private For ParseFor()
    {
        var target = _expressions.ParseTargets();
        _tokens.Expect("in");
        return new(target, _expressions.ParseExpressionList(), ParseBlock(), ParseElse());
    }

    private Node ParseTry()
    {
        var at = _tokens.Next.At;
        var body = ParseBlock();
        var handlers = new List<Handler>();
        while (_tokens.IsNext("except"))
        {
            handlers.Add(ParseHandler());
        }

        if (handlers.Count > 0)
        {
            body = [new TryExcept(body, handlers, ParseElse()) { At = at }];
        }

        if (_tokens.TryTake("finally"))
        {
            return new TryFinally(body, ParseBlock());
        }

        if (handlers.Count == 0)
        {
            throw new RefusedException("This `try` needs an `except` or a `finally`.", at.Line);
        }

        return body[0];
    }

    private Handler ParseHandler()
    {
        var start = _tokens.Take().At;
        if (_tokens.IsNext("*"))
        {
            throw _tokens.Unsupported("The judge doesn't support `except*`. Catch one exception at a time.");
        }

        var caught = _tokens.IsNext(":") ? null : _expressions.ParseExpression();
        var target = _tokens.TryTake("as") ? new Name(_tokens.TakeName()) : null;
        return new Handler(caught, target, ParseBlock()) { At = start };
    }

    /// <summary>Whether the parenthesis ahead closes right before the colon.</summary>
    private bool HasParenthesizedItems()
    {
        var ahead = 0;
        var depth = 0;
        do
        {
            depth += _tokens.Peek(ahead).Text switch { "(" => 1, ")" => -1, _ => 0 };
            ahead++;
        }
        while (depth > 0 && _tokens.Peek(ahead).Kind != TokenKind.End);
        return _tokens.Peek(ahead).Text == ":";
    }

    private With ParseWith()
    {
        var isParenthesized = _tokens.IsNext("(") && HasParenthesizedItems();
        if (isParenthesized)
        {
            _tokens.Take();
        }

        return ParseWithItems(isParenthesized);
    }

    private With ParseWithItems(bool isParenthesized)
    {
        _tokens.Descend();
        var manager = _expressions.ParseExpression();
        var target = _tokens.TryTake("as") ? _expressions.ParseExpression() : null;
        if (_tokens.TryTake(",") && !_tokens.IsNext(")"))
        {
            return new(manager, target, [ParseWithItems(isParenthesized)]) { At = manager.At };
        }

        if (isParenthesized)
        {
            _tokens.Expect(")");
        }

        return new(manager, target, ParseBlock()) { At = manager.At };
    }

    private Assign ParseDefinition()
    {
        var start = _tokens.Next.At;
        if (_tokens.TryTake("@"))
        {
            _tokens.Descend();
            var decorator = _expressions.ParseExpression();
            EndLine();
            var inner = ParseDefinition();
            if (decorator is Call factory)
            {
                decorator = factory with { IsDecorator = true };
            }

            var decorated = new Call(decorator, [inner.Value], []) { At = decorator.At, IsDecorator = true };
            return inner with { Value = decorated };
        }

        var position = _tokens.Position;
        var name = _tokens.Peek(IsAtAsyncDef() ? 2 : 1).Text;
        try
        {
            return ParseFunctionOrClass(start);
        }
        catch (UnsupportedException unsupported)
        {
            // Replace the definition with a placeholder, so that the code is refused only if it uses the definition.
            _tokens.Position = position;
            SkipBlock();
            var placeholder = CallLibrary("vm_unavailable", name, unsupported.Message);
            var at = start with { Line = unsupported.Line };
            return new([new Name(name)], placeholder with { At = at }) { At = start };
        }
    }

    private bool IsAtDefinition() =>
        _tokens.IsNext("def") || _tokens.IsNext("class") || _tokens.IsNext("@") || IsAtAsyncDef();

    private bool IsAtAsyncDef() => _tokens.IsNext("async") && _tokens.Peek(1).Text == "def";

    private Assign ParseFunctionOrClass(Extent start)
    {
        if (IsAtAsyncDef())
        {
            throw _tokens.Unsupported("The judge doesn't support `async` or `await`. Use threads.");
        }

        var isClass = _tokens.TryTake("class");
        if (!isClass && !_tokens.TryTake("def"))
        {
            throw _tokens.Unexpected("`def`");
        }

        var name = _tokens.TakeName();
        SkipTypeParameters();
        Expression value = isClass ? ParseClass(name, start) : ParseFunction(name);
        return new([new Name(name)], value with { At = start }) { At = start };
    }

    /// <summary>Skips Python 3.12 type parameters, which are ignored like annotations.</summary>
    private void SkipTypeParameters()
    {
        if (!_tokens.TryTake("["))
        {
            return;
        }

        do
        {
            _tokens.TakeName();
            SkipAnnotation(":");
        }
        while (_tokens.TryTake(",") && !_tokens.IsNext("]"));

        if (!_tokens.TryTake("]"))
        {
            throw _tokens.Unexpected("`]`");
        }
    }

    private void SkipAnnotation(string symbol)
    {
        if (_tokens.TryTake(symbol))
        {
            _expressions.ParseExpression();
        }
    }

    private Routine ParseFunction(string name)
    {
        _tokens.Expect("(");
        var parameters = _expressions.ParseParameters(")");
        SkipAnnotation("->");
        return new(RoutineKind.Function, name, parameters, ParseBlock());
    }

    /// <summary>Parses a class definition into a call to its body with its base classes.</summary>
    private Call ParseClass(string name, Extent start)
    {
        var head = _tokens.TryTake("(") ? _expressions.ParseArguments(new Name(name)) : new(new Name(name), [], []);
        var bases = head.Arguments[..^head.Keywords.Count];
        var isAbstract =
            head is { Keywords: ["metaclass"], Arguments: [.., Name("ABCMeta") or MemberAccess(_, "ABCMeta")] };
        var unpacksArguments = head.Function is Intrinsic;
        var hasUnsupportedKeywords = head.Keywords is not ([] or ["total"]) && !isAbstract;
        if (unpacksArguments || hasUnsupportedKeywords)
        {
            throw new UnsupportedException(
                "The judge doesn't support metaclasses. Name only the base classes.", start.Line);
        }

        var body = new Routine(RoutineKind.Class, name, [new(".bases")], ParseBlock()) { At = start };
        foreach (var member in body.Body.OfType<Assign>())
        {
            if (member.Targets is [Name("__new__" or "__init_subclass__" or "__getattribute__" or "__delete__") hook])
            {
                throw new UnsupportedException(
                    $"The judge doesn't call `{hook.Id}`. Use `__init__` or `@property`.", member.At.Line);
            }
        }

        var baseTuple = new Display(DisplayKind.Tuple, bases);
        if (bases.Count == 0)
        {
            return new Call(body, [baseTuple], []);
        }

        return new Call(new Intrinsic("_derive"), [body, baseTuple], []);
    }
}
