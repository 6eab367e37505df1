namespace Interview.Judge.Reading;

/// <summary>The parser's cursor over a list of tokens.</summary>
internal sealed class TokenReader(List<Token> tokens, int depth = 0)
{
    private const int MaxDepth = 100;
    private const int MaxQuoteLength = 40;

    /// <summary>How deeply the tree is nested here. Compiling recurses as deeply, so it's limited.</summary>
    public int Depth { get; set; } = depth;

    public int Position { get; set; }

    public Token Next
    {
        get
        {
            var token = tokens[Position];
            if (token.Kind == TokenKind.Fault)
            {
                throw new RefusedException(token.Text, token.At.Line);
            }

            return token;
        }
    }

    /// <summary>Peeks at the token at an offset from the next one, without throwing on an error token.</summary>
    public Token Peek(int count) => tokens[Math.Min(Position + count, tokens.Count - 1)];

    public bool IsNext(string symbol) => Next.Kind == TokenKind.Symbol && Next.Text == symbol;

    public Token Take()
    {
        var token = Next;
        if (token.Kind != TokenKind.End)
        {
            Position++;
        }

        return token;
    }

    public bool TryTake(string symbol)
    {
        if (!IsNext(symbol))
        {
            return false;
        }

        Take();
        return true;
    }

    public bool TryTake(TokenKind kind)
    {
        if (Next.Kind != kind)
        {
            return false;
        }

        Take();
        return true;
    }

    public void Expect(string symbol)
    {
        if (TryTake(symbol))
        {
            return;
        }

        if (IsNext("=") && symbol == ":")
        {
            throw Refuse("`=` assigns. To compare, write `==`.");
        }

        throw Unexpected($"`{symbol}`");
    }

    public string TakeName()
    {
        if (Next.Kind != TokenKind.Name)
        {
            throw Unexpected("a name");
        }

        return Take().Text;
    }

    /// <summary>Returns the node with its extent set from a start position through the last consumed token.</summary>
    public T WithExtent<T>(Extent start, T node)
        where T : Node => (T)((Node)node with { At = start with { End = tokens[Position - 1].At.End } });

    public void Descend()
    {
        Depth++;
        if (Depth > MaxDepth)
        {
            throw Refuse($"This is nested more than {MaxDepth} levels deep. Split it into smaller parts.");
        }
    }

    public RefusedException Refuse(string message) => new(message, Next.At.Line);

    public UnsupportedException Unsupported(string message) => new(message, Next.At.Line);

    public RefusedException Unexpected(string expected) => Refuse(Next.Kind switch
    {
        TokenKind.Indent => "This line is indented, but the line above doesn't open a block.",
        TokenKind.Newline or TokenKind.End or TokenKind.Dedent => $"Python expects {expected} before the line ends.",
        TokenKind.String => $"Python expects {expected} here, not a string.",
        _ when Next.Text is "async" or "await" => "The judge doesn't support `async` or `await`. Use threads.",
        _ => $"Python expects {expected} here, not `{Next.Text[..Math.Min(Next.Text.Length, MaxQuoteLength)]}`.",
    });
}
