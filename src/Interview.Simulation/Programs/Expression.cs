namespace Interview.Simulation.Programs;

/// <summary>An integer expression that adds and subtracts literals and variables, such as <c>v + 1</c>.</summary>
/// <remarks>Arithmetic is 64-bit and wraps on overflow.</remarks>
public closed record Expression
{
    public abstract IEnumerable<string> Names { get; }

    internal abstract int Terms { get; }

    public abstract long Evaluate(Func<string, long> valueOf);

    /// <summary>Evaluates it as SQL does, where anything that involves NULL is NULL.</summary>
    public long EvaluateAsSql(Func<string, long> valueOf)
    {
        var isNull = this is Literal { IsNull: true } || Names.Any(name => valueOf(name) == TextValues.Null);
        return isNull ? TextValues.Null : Evaluate(valueOf);
    }

    /// <summary>Replaces each name with the sum of one or more others.</summary>
    internal Expression ReplaceNames(Func<string, IEnumerable<string>> replace)
    {
        switch (this)
        {
            case Sum sum:
                var addends = Expand(sum.Right, replace);
                return AddAll(sum.Left.ReplaceNames(replace), addends);
            case Difference difference:
                var subtrahends = Expand(difference.Right, replace);
                return SubtractAll(difference.Left.ReplaceNames(replace), subtrahends);
            default:
                var terms = Expand((Term)this, replace);
                return AddAll(terms[0], terms.Skip(1));
        }
    }

    private static List<Term> Expand(Term term, Func<string, IEnumerable<string>> replace)
    {
        if (term is Named named)
        {
            return [.. replace(named.Name).Select(name => new Named(name))];
        }

        return [term];
    }

    private static Expression AddAll(Expression first, IEnumerable<Term> terms)
    {
        var result = first;
        foreach (var term in terms)
        {
            result = new Sum(result, term);
        }

        return result;
    }

    private static Expression SubtractAll(Expression first, List<Term> terms)
    {
        var result = first;
        foreach (var term in terms)
        {
            result = new Difference(result, term);
        }

        return result;
    }
}

/// <summary>An expression without an operator.</summary>
public closed record Term : Expression
{
    internal override int Terms => 1;
}

/// <summary>An integer literal.</summary>
/// <param name="Number">The number, from -1,000,000 to 1,000,000.</param>
internal sealed record Literal(long Number) : Term
{
    /// <summary>The text that the number stands for, if any. See <see cref="TextValues"/>.</summary>
    internal string? Text { get; init; }

    /// <summary>Whether it was written as NULL, in a program with SQL or Redis commands.</summary>
    internal bool IsNull { get; init; }

    internal long StoredValue => IsNull ? TextValues.Null : Number;

    public override IEnumerable<string> Names => [];

    public override long Evaluate(Func<string, long> valueOf) => Number;
}

/// <summary>The value of a local, a shared variable or a counter.</summary>
/// <param name="Name">The variable's name.</param>
public sealed record Named(string Name) : Term
{
    public override IEnumerable<string> Names => [Name];

    public override long Evaluate(Func<string, long> valueOf) => TextValues.ZeroIfNull(valueOf(Name));
}

/// <summary>An addition expression.</summary>
/// <param name="Left">The left operand.</param>
/// <param name="Right">The right operand.</param>
public sealed record Sum(Expression Left, Term Right) : Expression
{
    public override IEnumerable<string> Names => Left.Names.Concat(Right.Names);

    internal override int Terms => Left.Terms + 1;

    public override long Evaluate(Func<string, long> valueOf) =>
        unchecked(Left.Evaluate(valueOf) + Right.Evaluate(valueOf));
}

/// <summary>A subtraction expression.</summary>
/// <param name="Left">The left operand.</param>
/// <param name="Right">The right operand.</param>
public sealed record Difference(Expression Left, Term Right) : Expression
{
    public override IEnumerable<string> Names => Left.Names.Concat(Right.Names);

    internal override int Terms => Left.Terms + 1;

    public override long Evaluate(Func<string, long> valueOf) =>
        unchecked(Left.Evaluate(valueOf) - Right.Evaluate(valueOf));
}
