namespace Interview.Simulation.Programs.Sql;

/// <summary>What a program's setup and statements say about one table.</summary>
internal sealed class SqlTable(string name)
{
    public string Name => name;

    /// <summary>The columns of its <c>CREATE TABLE</c>. Empty without one.</summary>
    public List<string> DeclaredColumns { get; } = [];

    public List<IReadOnlyList<string>> UniqueKeys { get; } = [];

    public List<string> RequiredColumns { get; } = [];

    /// <summary>The columns that a sequence fills.</summary>
    public List<string> GeneratedColumns { get; } = [];

    public Dictionary<string, SqlValue> Defaults { get; } = [with(StringComparer.Ordinal)];

    /// <summary>The rows that exist before any client starts.</summary>
    public List<SqlRow> Rows { get; } = [];

    /// <summary>The clients' statements.</summary>
    public List<SqlCommand> Commands { get; } = [];

    public bool IsQueue { get; set; }

    public int InitialEvents { get; set; }

    /// <summary>Whether the table is created empty and only read, so that no row can be assumed to exist.</summary>
    public bool StaysEmpty =>
        DeclaredColumns.Count > 0 && Rows.Count == 0 && Commands.TrueForAll(command => command is SqlSelect);

    public IEnumerable<string> KnownColumns =>
        DeclaredColumns.Concat(UpdatedColumns).Union(Rows.SelectMany(row => row.Values.Keys), StringComparer.Ordinal);

    public IEnumerable<string> UpdatedColumns =>
        Commands.OfType<SqlUpdate>().SelectMany(update => update.Assignments).Select(assignment => assignment.Column);

    /// <summary>Whether a condition picks rows once and for all, because no statement can change its outcome.</summary>
    public bool IsKeyCondition(SqlCondition condition) =>
        condition is { Sign: Comparison.Equal, Value.Constant: not null }
        && !UpdatedColumns.Contains(condition.Column, StringComparer.Ordinal);

    /// <summary>Lists the columns that statements find rows by, in the order of their first use.</summary>
    public List<string> ListKeyColumns() =>
    [
        .. Commands.SelectMany(command => command.Where).Where(IsKeyCondition)
            .Select(condition => condition.Column).Distinct(StringComparer.Ordinal),
    ];

    public List<SqlRow> ReadRows(SqlInsert insert)
    {
        var columns = insert.Columns.Count > 0 ? insert.Columns : DeclaredColumns;
        if (columns.Count == 0 && insert.Rows[0].Count == 1)
        {
            columns = ["id"];
        }

        if (insert.Rows.Any(values => values.Count > columns.Count || values.Count < insert.Columns.Count))
        {
            throw new UnsupportedSqlException($"name a column for each value, as in INSERT INTO {name} (id, total).");
        }

        RequireColumns(columns);
        return [.. insert.Rows.Select(values => CreateRow(columns, values))];
    }

    /// <summary>Rejects a column that the table's definition lacks.</summary>
    public void RequireColumns(IEnumerable<string> columns)
    {
        var unknown = columns.Except(DeclaredColumns, StringComparer.Ordinal).FirstOrDefault();
        if (DeclaredColumns.Count > 0 && unknown is not null)
        {
            throw new UnsupportedSqlException($"\"{name}\" has no column \"{unknown}\".");
        }
    }

    public void RequireValue(string column, Expression? value)
    {
        if (value is Literal { IsNull: true } && RequiredColumns.Contains(column, StringComparer.Ordinal))
        {
            throw new UnsupportedSqlException($"\"{column}\" can't be NULL, so the database would reject this row.");
        }
    }

    private SqlRow CreateRow(IReadOnlyList<string> columns, IReadOnlyList<SqlValue> values)
    {
        var row = new SqlRow();
        foreach (var (column, value) in Defaults)
        {
            row.Values[column] = value;
        }

        foreach (var (column, value) in columns.Zip(values))
        {
            row.Values[column] = value;
        }

        foreach (var column in DeclaredColumns.Except(GeneratedColumns, StringComparer.Ordinal))
        {
            row.Values.TryAdd(column, SqlValue.Null);
            RequireValue(column, row.Values[column].Expression);
        }

        return row;
    }
}

/// <summary>A row that a program starts with, or that a client inserts.</summary>
internal sealed class SqlRow
{
    public OrderedDictionary<string, SqlValue> Values { get; } = [with(StringComparer.Ordinal)];

    /// <summary>The declared variables that stand for its columns, by column.</summary>
    public OrderedDictionary<string, SharedVariable> Declared { get; } = [with(StringComparer.Ordinal)];

    public string? GetConstant(string column) => Values.GetValueOrDefault(column)?.Constant;

    public bool Matches(IEnumerable<SqlCondition> keyConditions) =>
        keyConditions.All(condition => GetConstant(condition.Column) == condition.Value.Constant);
}
