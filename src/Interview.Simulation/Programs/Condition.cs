namespace Interview.Simulation.Programs;

/// <summary>A comparison of two expressions, such as <c>q &gt;= 1</c>.</summary>
/// <param name="Left">The left operand.</param>
/// <param name="Sign">The comparison operator.</param>
/// <param name="Right">The right operand.</param>
public sealed record Condition(Expression Left, Comparison Sign, Expression Right)
{
    /// <summary>The condition after <c>or</c>, in a promise.</summary>
    public Condition? Alternative { get; init; }

    public IEnumerable<string> Names => Left.Names.Concat(Right.Names).Concat(Alternative?.Names ?? []);

    internal NullHandling Nulls { get; init; }

    internal bool IsNullTest =>
        this is { Left: Named, Sign: Comparison.Equal or Comparison.NotEqual, Right: Literal { IsNull: true } };

    /// <summary>This comparison, and each one after <c>or</c>.</summary>
    internal IEnumerable<Condition> Comparisons => [this, .. Alternative?.Comparisons ?? []];

    internal Condition ReplaceNames(Func<string, IEnumerable<string>> replace) => this with
    {
        Left = Left.ReplaceNames(replace),
        Right = Right.ReplaceNames(replace),
        Alternative = Alternative?.ReplaceNames(replace),
    };

    /// <summary>Makes <c>IS NULL</c> tell NULL from 0, for the names that can hold either.</summary>
    internal Condition DistinguishNull(Func<string, bool> canBeNull) => this with
    {
        Nulls = IsNullTest && Left.Names.All(canBeNull) ? NullHandling.AsValue : Nulls,
        Alternative = Alternative?.DistinguishNull(canBeNull),
    };

    public bool Holds(Func<string, long> valueOf)
    {
        if (Alternative?.Holds(valueOf) == true)
        {
            return true;
        }

        var left = Nulls == NullHandling.AsZero ? Left.Evaluate(valueOf) : Left.EvaluateAsSql(valueOf);
        var right = Nulls == NullHandling.AsZero ? Right.Evaluate(valueOf) : Right.EvaluateAsSql(valueOf);
        if (Nulls == NullHandling.AsUnknown && (left == TextValues.Null || right == TextValues.Null))
        {
            return false;
        }

        return Sign switch
        {
            Comparison.Equal => left == right,
            Comparison.NotEqual => left != right,
            Comparison.Less => left < right,
            Comparison.AtMost => left <= right,
            Comparison.Greater => left > right,
            _ => left >= right,
        };
    }
}

/// <summary>The comparison operators.</summary>
public enum Comparison
{
    /// <summary>Written <c>=</c>.</summary>
    Equal,

    /// <summary>Written <c>!=</c>.</summary>
    NotEqual,

    /// <summary>Written <c>&lt;</c>.</summary>
    Less,

    /// <summary>Written <c>&lt;=</c>.</summary>
    AtMost,

    /// <summary>Written <c>&gt;</c>.</summary>
    Greater,

    /// <summary>Written <c>&gt;=</c>.</summary>
    AtLeast,
}
