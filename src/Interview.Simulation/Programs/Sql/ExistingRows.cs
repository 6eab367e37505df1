namespace Interview.Simulation.Programs.Sql;

/// <summary>A table whose rows exist from the start. Each column that a client uses is a variable.</summary>
internal sealed class ExistingRows : ITableModel
{
    private readonly SqlTable _table;
    private readonly List<string> _columns;
    private readonly Dictionary<(SqlRow Row, string Column), string> _variables = [];

    public ExistingRows(SqlTable table, VariableNames names, Func<SqlCommand, string, FormatException> fail)
    {
        _table = table;
        var finder = new RowFinder(table, names.Declared, fail);
        _columns = ListValueColumns(finder.KeyColumns);
        foreach (var column in _columns)
        {
            AddVariables(finder, column, names, fail);
        }
    }

    public List<Statement> Translate(SqlCommand command, LocalNames locals)
    {
        var rows = _table.Rows.FindAll(row => row.Matches(command.Where.Where(_table.IsKeyCondition)));
        var filters = command.Where.Where(condition => !_table.IsKeyCondition(condition)).ToList();
        if (filters.Count > 1)
        {
            throw new UnsupportedSqlException("besides a row's key, only one condition is modeled. Remove the others.");
        }

        var filter = filters.SingleOrDefault();
        if (command is SqlSelect select)
        {
            return TranslateSelect(select, rows, filter, locals);
        }

        if (rows is not [var only])
        {
            throw new UnsupportedSqlException(
                "an UPDATE of several rows isn't modeled. Update each row by its key, such as WHERE id = 1.");
        }

        return [TranslateUpdate((SqlUpdate)command, only, filter, locals)];
    }

    private List<string> ListValueColumns(List<string> keyColumns)
    {
        var selections = _table.Commands.OfType<SqlSelect>().SelectMany(select => select.Columns);
        var selected = selections.Select(selection => selection.Column).OfType<string>().Where(name => name != "id");
        var filtered = _table.Commands.SelectMany(command => command.Where).Select(condition => condition.Column);
        var assignments = _table.Commands.OfType<SqlUpdate>().SelectMany(update => update.Assignments);
        var computedFrom = assignments
            .SelectMany(assignment => assignment.Value.Names)
            .Where(_table.Rows[0].Values.ContainsKey);
        var declared = _table.Rows.SelectMany(row => row.Declared.Keys);
        var columns = declared.Concat(_table.UpdatedColumns).Concat(selected).Concat(filtered).Concat(computedFrom)
            .Except(keyColumns, StringComparer.Ordinal);

        // A row that's only locked still needs a variable.
        return [.. columns.DefaultIfEmpty("value")];
    }

    private void AddVariables(
        RowFinder finder, string column, VariableNames names, Func<SqlCommand, string, FormatException> fail)
    {
        var declaredWithoutTable = names.Declared.Count == 0 ? names.FindByColumn(column) : null;
        var isOnlyRow = finder.UsedRows.Count == 1;
        if (declaredWithoutTable is not null && !isOnlyRow)
        {
            names.Remove(declaredWithoutTable);
        }

        foreach (var row in finder.UsedRows)
        {
            var declared = row.Declared.GetValueOrDefault(column);
            if (isOnlyRow)
            {
                declared ??= declaredWithoutTable;
            }

            var initial = (declared ?? declaredWithoutTable)?.Initial ?? 0;
            if (row.Values.GetValueOrDefault(column) is { } value)
            {
                if (value.Expression is not Literal literal)
                {
                    throw fail(
                        _table.Commands[0],
                        $"\"{column}\" has to start as a short text, or an integer up to {ProgramRules.MaxLiteral}.");
                }

                initial = literal.Number;
            }

            var name = names.Suggest(column, isOnlyRow ? null : finder.GetName(row));
            var variable = new SharedVariable(name, initial) { Table = _table.Name, Column = column };
            _variables[(row, column)] = names.Add(variable with { Key = finder.GetKey(row) }, declared);
        }
    }

    private List<Statement> TranslateSelect(
        SqlSelect select, List<SqlRow> rows, SqlCondition? filter, LocalNames locals)
    {
        if (select.HasLimit && rows.Count > 1)
        {
            throw new UnsupportedSqlException("LIMIT isn't modeled. Find the row by its key, such as WHERE id = 1.");
        }

        var selections = select.Columns.Count > 0
            ? [.. select.Columns]
            : _columns.ConvertAll(column => new SqlSelection(column, LocalNames.FromColumn(column)));

        // A key can't change, so selecting it only shows whether there's a row.
        var values = selections.FindAll(selection => _columns.Contains(selection.Column!, StringComparer.Ordinal));
        if (rows is [var row] && filter is null && values.Count > 0)
        {
            return values.ConvertAll(selection => CreateRead(select, selection, row));
        }

        var counts = selections.Where(selection => selection.Column is null || values.Count == 0).Take(1)
            .Select(selection => selection with { Column = null });
        return [.. counts.Concat(values).Select(selection => CreateSum(select, selection, rows, filter, locals))];
    }

    private Statement CreateRead(SqlSelect select, SqlSelection selection, SqlRow row)
    {
        var variable = _variables[(row, selection.Column!)];
        return select.Locks ? new LockingRead(variable, selection.Local) : new Read(variable, selection.Local);
    }

    private SumRows CreateSum(
        SqlSelect select, SqlSelection selection, List<SqlRow> rows, SqlCondition? filter, LocalNames locals)
    {
        var column = selection.Column ?? filter?.Column ?? _columns[0];
        var cells = rows.Select(row => new RowCell(_variables[(row, column)], ToCondition(filter, row, locals)));
        return new SumRows(_table.Name, selection.Local, select.Locks)
        {
            Query = new RowQuery([.. cells], RowKey.FromConditions(select.Where.Where(_table.IsKeyCondition)))
            {
                CountsRows = selection.Column is null,
                IsAggregate = selection.Column is null || selection.IsSum,
            },
        };
    }

    private Update TranslateUpdate(SqlUpdate update, SqlRow row, SqlCondition? filter, LocalNames locals)
    {
        var writes = update.Assignments
            .Select(set => new Write(_variables[(row, set.Column)], Resolve(set.Value, row, locals)))
            .ToList();
        return new Update(writes[^1].Variable, writes[^1].Value, ToCondition(filter, row, locals))
        {
            OtherColumns = [.. writes.SkipLast(1)],
            Continues = update.Continues,
        };
    }

    private Condition? ToCondition(SqlCondition? filter, SqlRow row, LocalNames locals)
    {
        if (filter is null)
        {
            return null;
        }

        var value = filter.Value.Expression;
        if (value is null || !_variables.TryGetValue((row, filter.Column), out var variable))
        {
            throw new UnsupportedSqlException(
                $"this condition on \"{filter.Column}\" isn't modeled. Find a row by its key, such as WHERE id = 1.");
        }

        return new Condition(new Named(variable), filter.Sign, Resolve(value, row, locals));
    }

    private Expression Resolve(Expression expression, SqlRow row, LocalNames locals) =>
        expression.ReplaceNames(name => [_variables.GetValueOrDefault((row, name)) ?? locals.Resolve(name)]);
}
