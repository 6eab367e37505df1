namespace Interview.Simulation.Programs.Sql;

/// <summary>Turns the tables that a program's SQL uses into shared variables, and the SQL into statements.</summary>
/// <remarks>
/// The simulator has no indexes or scans. Every row is known before the program runs, so a <c>WHERE</c> clause is
/// resolved here. Each column of an existing row becomes a variable, and each inserted row a marker.
/// </remarks>
internal sealed class SqlSchema
{
    private readonly OrderedDictionary<string, SqlTable> _tables = [with(StringComparer.Ordinal)];
    private readonly Dictionary<string, ITableModel> _models = [with(StringComparer.Ordinal)];

    /// <summary>Whether the program uses syntax that only MySQL has, so that a plain BEGIN is MySQL's, too.</summary>
    public bool IsMySql { get; init; }

    /// <inheritdoc cref="ConcurrentProgram.MayBeMySql"/>
    public bool MayBeMySql { get; set; }

    /// <inheritdoc cref="ConcurrentProgram.Assumptions"/>
    public List<string> Assumptions { get; } = [];

    public SqlTable GetTable(string name)
    {
        var key = name.ToLowerInvariant();
        _tables.TryAdd(key, new SqlTable(key));
        return _tables[key];
    }

    /// <summary>Adds the tables' variables to the declared ones. Some replace a declared one.</summary>
    /// <param name="fail">Creates the error for a table's statement.</param>
    public void AddVariables(List<SharedVariable> variables, Func<SqlCommand, string, FormatException> fail)
    {
        foreach (var table in _tables.Values)
        {
            if (table.IsQueue)
            {
                AddQueue(table, variables, fail);
            }
            else if (table.Commands.Count > 0)
            {
                var names = new VariableNames(variables, table.Name, ListSharedColumns());
                var hasInserts = table.Commands.Exists(command => command is SqlInsert) || HasMarker(table, variables);
                _models[table.Name] = hasInserts || table.StaysEmpty
                    ? new InsertedRows(table, names, Assumptions, fail)
                    : new ExistingRows(table, names, Assumptions, fail);
            }
        }
    }

    /// <summary>Returns the statements that do what a typed one does. Call it in the thread's order.</summary>
    /// <exception cref="UnsupportedSqlException">The statement needs more than the simulator has.</exception>
    public List<Statement> Translate(Statement statement, LocalNames locals)
    {
        var unknownBefore = locals.Unknown.ToList();
        locals.Unknown.Remove(statement.Target ?? "");
        var statements = statement is SqlCommand command ? TranslateCommand(command, locals) : [statement];
        foreach (var (local, value) in unknownBefore)
        {
            if (statements.Exists(item =>
                item.ListInputs().Contains(local, StringComparer.Ordinal) && !value.Allows(item)))
            {
                throw new UnsupportedSqlException(value.Message);
            }
        }

        return statements;
    }

    /// <summary>In a promise, the name of a table that clients insert into stands for its number of rows.</summary>
    public IEnumerable<string>? ListMarkers(string table) =>
        (_models.GetValueOrDefault(table.ToLowerInvariant()) as InsertedRows)?.Markers;

    private static bool HasMarker(SqlTable table, List<SharedVariable> variables) => variables.Exists(variable =>
        variable.Storage == Storage.Marker && variable.Table.Equals(table.Name, StringComparison.OrdinalIgnoreCase));

    private static void AddQueue(
        SqlTable table, List<SharedVariable> variables, Func<SqlCommand, string, FormatException> fail)
    {
        if (table.Commands.Count > 0)
        {
            throw fail(table.Commands[0], $"\"{table.Name}\" is a queue, whose rows have only an ID. To add one, write "
                + $"INSERT INTO {table.Name} DEFAULT VALUES.");
        }

        if (!variables.Exists(variable => variable.Name.Equals(table.Name, StringComparison.OrdinalIgnoreCase)))
        {
            variables.Add(new SharedVariable(table.Name, table.InitialEvents + table.Rows.Count)
            {
                Storage = Storage.Queue,
                Table = table.Name,
                Column = null,
            });
        }
    }

    private List<Statement> TranslateCommand(SqlCommand command, LocalNames locals)
    {
        var table = _tables[command.Table];
        Validate(command, table);
        var statements = _models[command.Table].Translate(command, locals)
            .ConvertAll(statement => statement with { IsCommand = true, Line = command.Line });
        statements[0] = statements[0] with
        {
            IsHighlighted = command.IsHighlighted,
            Label = command.Label,
            FailureLabel = command.FailureLabel,
            SetsRowCount = command.SetsRowCount,
        };
        foreach (var column in (command.Returning is [] ? table.KnownColumns : command.Returning) ?? [])
        {
            locals.Unknown[LocalNames.FromColumn(column)] = UnknownValue.Returned;
        }

        return statements;
    }

    private void Validate(SqlCommand command, SqlTable table)
    {
        table.RequireColumns(command.Where.Select(condition => condition.Column).Concat(command.Returning ?? []));
        if (command is SqlSelect select)
        {
            table.RequireColumns(select.Columns.Select(selection => selection.Column).OfType<string>());
        }

        List<string> assigned = [];
        foreach (var (column, value) in (command as SqlUpdate)?.Assignments ?? [])
        {
            table.RequireColumns([column]);
            table.RequireValue(column, value);
            if (table.Rows.Count > 1 && table.UniqueKeys.Exists(key => key.Contains(column, StringComparer.Ordinal)))
            {
                throw new UnsupportedSqlException($"updating a unique column, such as \"{column}\", isn't modeled.");
            }

            if (IsMySql && value.Names.Any(assigned.Contains))
            {
                throw new UnsupportedSqlException("MySQL sets columns from left to right, which isn't modeled.");
            }

            assigned.Add(column);
        }
    }

    /// <summary>Lists the columns that several tables update. Their variables need the table's name.</summary>
    private List<string> ListSharedColumns() =>
    [
        .. _tables.Values.SelectMany(table => table.UpdatedColumns.Distinct(StringComparer.Ordinal))
            .CountBy(column => column, StringComparer.Ordinal)
            .Where(column => column.Value > 1)
            .Select(column => column.Key),
    ];
}

/// <summary>The variables that stand for one table.</summary>
internal interface ITableModel
{
    /// <summary>Returns the statements that do what a command does. There's at least one.</summary>
    List<Statement> Translate(SqlCommand command, LocalNames locals);
}
