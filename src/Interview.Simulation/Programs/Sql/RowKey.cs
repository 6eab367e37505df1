namespace Interview.Simulation.Programs.Sql;

/// <summary>The columns that find a row, and their values as SQL literals.</summary>
public sealed record RowKey(Sequence<(string Column, string Value)> Values)
{
    /// <summary>How many of the first columns make up a unique key. With none, equal rows can exist.</summary>
    public int UniqueCount { get; init; }

    public Sequence<(string Column, string Value)> UniqueValues => [.. Values.Take(UniqueCount)];

    internal static RowKey FromConditions(IEnumerable<SqlCondition> conditions) =>
        new([.. conditions.Select(condition => (condition.Column, condition.Value.Constant!))]);
}

/// <summary>The rows that a typed query reads, where those aren't simply all rows of its table.</summary>
/// <param name="Where">The key conditions that picked them.</param>
public sealed record RowQuery(Sequence<RowCell> Cells, RowKey Where)
{
    /// <summary>Whether it counts the rows, instead of adding up their values.</summary>
    public bool CountsRows { get; init; }

    /// <summary>Whether the server returns the total, instead of each value.</summary>
    public bool IsAggregate { get; init; }
}

/// <summary>A row's column that a query reads.</summary>
/// <param name="Filter">What the row has to satisfy when the query runs, if anything.</param>
public sealed record RowCell(string Variable, Condition? Filter);
