namespace Interview.Simulation.Programs.Sql;

/// <summary>A SQL statement as it was typed. It's translated once all uses of its table are known.</summary>
internal closed record SqlCommand(string Table) : Statement
{
    public IReadOnlyList<SqlCondition> Where { get; init; } = [];

    /// <summary>The columns after <c>RETURNING</c>. Empty for <c>*</c>, and null without that clause.</summary>
    public IReadOnlyList<string>? Returning { get; init; }
}

/// <summary>A <c>SELECT</c> from one table.</summary>
/// <param name="Columns">What it selects. Empty for <c>*</c>.</param>
internal sealed record SqlSelect(string Table, IReadOnlyList<SqlSelection> Columns, bool Locks) : SqlCommand(Table)
{
    public int Limit { get; init; } = int.MaxValue;

    public IReadOnlyList<(string Column, bool IsDescending)> OrderBy { get; init; } = [];

    public bool IsAggregate => Columns.Any(selection => selection.IsAggregate);
}

internal sealed record SqlUpdate(string Table, IReadOnlyList<(string Column, Expression Value)> Assignments)
    : SqlCommand(Table);

/// <summary>An <c>INSERT</c> with a <c>VALUES</c> clause.</summary>
/// <param name="Columns">The columns that it names. Empty for all, in the table's order.</param>
/// <param name="Rows">The values of each row.</param>
internal sealed record SqlInsert(
    string Table, IReadOnlyList<string> Columns, IReadOnlyList<IReadOnlyList<SqlValue>> Rows) : SqlCommand(Table)
{
    public bool IgnoresConflicts { get; init; }

    /// <summary>The columns after <c>ON CONFLICT</c>, which must be unique.</summary>
    public IReadOnlyList<string> ConflictColumns { get; init; } = [];
}

/// <summary>One item after <c>SELECT</c>.</summary>
/// <param name="Column">The column, or null for <c>count(*)</c> and <c>1</c>.</param>
/// <param name="Local">The local that gets the value.</param>
internal sealed record SqlSelection(string? Column, string Local, bool IsAggregate = false)
{
    public bool IsSum => IsAggregate && Column is not null;
}

internal sealed record SqlCondition(string Column, Comparison Sign, SqlValue Value)
{
    public NullHandling Nulls { get; init; } = NullHandling.AsUnknown;
}

/// <summary>A value in a <c>WHERE</c> or <c>VALUES</c> clause.</summary>
/// <param name="Constant">The literal as SQL, or null if it's computed. A key can exceed the limits of a value.</param>
/// <param name="Expression">The value, or null if it exceeds those limits.</param>
internal sealed record SqlValue(string? Constant, Expression? Expression)
{
    public static readonly SqlValue Null = new("NULL", new Literal(0) { IsNull = true });
}

/// <summary>A statement is well-formed, but can't be simulated as part of its program.</summary>
internal sealed class UnsupportedSqlException(string message) : FormatException(message);
