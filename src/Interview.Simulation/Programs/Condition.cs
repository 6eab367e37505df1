namespace Interview.Simulation.Programs;

/// <summary>A comparison of two expressions, such as <c>q &gt;= 1</c>.</summary>
/// <param name="Left">The left operand.</param>
/// <param name="Sign">The comparison operator.</param>
/// <param name="Right">The right operand.</param>
public sealed record Condition(Expression Left, Comparison Sign, Expression Right)
{
    /// <summary>The condition after <c>or</c>, in a promise.</summary>
    internal Condition? Alternative { get; init; }

    internal IEnumerable<string> Names => Left.Names.Concat(Right.Names).Concat(Alternative?.Names ?? []);

    internal Condition ReplaceNames(Func<string, IEnumerable<string>> replace) =>
        new(Left.ReplaceNames(replace), Sign, Right.ReplaceNames(replace))
        {
            Alternative = Alternative?.ReplaceNames(replace),
        };

    internal bool Holds(Func<string, long> valueOf)
    {
        if (Alternative?.Holds(valueOf) == true)
        {
            return true;
        }

        var left = Left.Evaluate(valueOf);
        var right = Right.Evaluate(valueOf);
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
