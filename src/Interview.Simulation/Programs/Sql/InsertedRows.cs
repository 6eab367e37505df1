namespace Interview.Simulation.Programs.Sql;

/// <summary>A table that clients insert into. Each row that can exist is a marker, and can't change.</summary>
/// <remarks>Inserts with the same unique key share a marker. Without such a key, each has its own.</remarks>
internal sealed class InsertedRows : ITableModel
{
    private readonly SqlTable _table;
    private readonly VariableNames _names;
    private readonly Func<SqlCommand, string, FormatException> _fail;
    private readonly List<string> _keyColumns;
    private readonly List<SqlRow> _rows;
    private readonly int _uniqueCount;
    private readonly List<(SqlRow Row, RowKey Key, string Marker)> _markers = [];
    private readonly Dictionary<SqlCommand, List<string>> _inserted = [with(ReferenceEqualityComparer.Instance)];

    public InsertedRows(
        SqlTable table, VariableNames names, List<string> assumptions, Func<SqlCommand, string, FormatException> fail)
    {
        _table = table;
        _names = names;
        _fail = fail;
        var inserts = table.Commands.OfType<SqlInsert>().Select(insert => (insert, Rows: ReadRows(insert))).ToList();
        if (inserts.Count == 0)
        {
            // No SQL statement inserts a row, but the short notation's "insert seen" may. That row has the ID 1.
            table.Rows.Clear();
            inserts.Add((new SqlInsert(table.Name, [], []), [CreateRow()]));
        }

        var rows = table.Rows.Concat(inserts.SelectMany(entry => entry.Rows)).ToList();
        _rows = rows;
        var unique = new UniqueKeyFinder(table, rows, assumptions, fail).Find();
        _uniqueCount = unique.Count;
        _keyColumns = [.. unique.Union(table.ListKeyColumns(), StringComparer.Ordinal)];
        if (_keyColumns.Count == 0)
        {
            _keyColumns.AddRange(rows[0].Values.Keys.Where(column => HaveConstants(rows, [column])).Take(1));
        }

        if (_keyColumns.Count == 0 || !HaveConstants(rows, _keyColumns))
        {
            throw fail(table.Commands.Find(command => command is SqlInsert) ?? table.Commands[0],
                $"a row of \"{table.Name}\" whose key is computed or missing isn't modeled. "
                + "Each column that's unique, or that a WHERE clause uses, needs a constant.");
        }

        var isOnlyRow = _uniqueCount > 0 ? rows.DistinctBy(GetKey).Count() == 1 : rows.Count == 1;
        foreach (var row in table.Rows)
        {
            AddMarker(row, exists: true, isOnlyRow);
        }

        foreach (var (insert, added) in inserts)
        {
            _inserted[insert] = added.ConvertAll(row => AddMarker(row, exists: false, isOnlyRow));
        }
    }

    public IEnumerable<string> Markers => _markers.Select(marker => marker.Marker);

    public List<Statement> Translate(SqlCommand command, LocalNames locals) => command switch
    {
        SqlInsert insert => TranslateInsert(insert),
        SqlSelect select => [TranslateSelect(select, locals) with { RowLimit = GetRowLimit(select) }],
        SqlUpdate =>
            throw new UnsupportedSqlException("a table that clients both insert into and update isn't modeled."),
    };

    private static int? GetRowLimit(SqlSelect select) => select.IsAggregate ? null : select.Limit;

    private static bool HaveConstants(List<SqlRow> rows, IEnumerable<string> columns) =>
        columns.All(column => rows.TrueForAll(row => row.GetConstant(column) is not null));

    private string AddMarker(SqlRow row, bool exists, bool isOnlyRow)
    {
        var key = GetKey(row);
        var existing = _markers.Find(marker => _uniqueCount > 0 && marker.Key.UniqueValues == key.UniqueValues);
        if (existing.Marker is not null)
        {
            if (existing.Key != key)
            {
                throw _fail(_table.Commands[0],
                    $"rows of \"{_table.Name}\" with the same unique key can be found only by that key.");
            }

            return existing.Marker;
        }

        var name = isOnlyRow ? _table.Name : FormattableString.Invariant($"{_table.Name}_{_markers.Count + 1}");
        var variable = new SharedVariable(name, exists ? 1 : 0)
        {
            Storage = Storage.Marker,
            Table = _table.Name,
            Column = null,
            Key = key,
        };
        var declared = _markers.Count == 0 ? _names.Declared.Find(other => other.Storage == Storage.Marker) : null;
        var markerName = _names.Add(variable, declared);
        _markers.Add((row, key, markerName));
        return markerName;
    }

    private SqlRow CreateRow()
    {
        var row = new SqlRow { Values = { ["id"] = new SqlValue("1", Expression: null) } };
        foreach (var condition in _table.Commands.SelectMany(command => command.Where).Where(_table.IsKeyCondition))
        {
            row.Values.TryAdd(condition.Column, condition.Value);
        }

        return row;
    }

    private List<SqlRow> ReadRows(SqlInsert insert)
    {
        try
        {
            return _table.ReadRows(insert);
        }
        catch (UnsupportedSqlException error)
        {
            throw _fail(insert, error.Message);
        }
    }

    private RowKey GetKey(SqlRow row) =>
        new([.. _keyColumns.Select(column => (column, row.GetConstant(column)!))]) { UniqueCount = _uniqueCount };

    private List<Statement> TranslateInsert(SqlInsert insert)
    {
        var markers = _inserted[insert];
        if (markers.Count > 1 && insert.SetsRowCount)
        {
            throw new UnsupportedSqlException("the row count of an INSERT of several rows isn't modeled.");
        }

        return markers.ConvertAll(
            Statement (marker) => new Insert(marker, Continues: true) { FailsOnDuplicate = !insert.IgnoresConflicts });
    }

    /// <summary>Returns the local that gets the number of rows. No local gets a column's value.</summary>
    private string ChooseLocal(SqlSelect select, LocalNames locals)
    {
        var selected = select.Columns.Count > 0
            ? select.Columns.Select(selection => selection.Local)
            : _rows.SelectMany(row => row.Values.Keys).Select(LocalNames.FromColumn);
        foreach (var local in selected)
        {
            locals.Unknown[local] = UnknownValue.OfRow;
        }

        var first = select.Columns.Count > 0 ? select.Columns[0] : new(Column: null, LocalNames.FromColumn("count"));
        locals.Unknown.Remove(first.Local);
        if (first.Column is { } column)
        {
            var candidates = _rows.FindAll(row => row.Matches(select.Where));
            locals.Unknown[first.Local] = UnknownValue.ForExistence(column, candidates);
        }

        return first.Local;
    }

    private Statement TranslateSelect(SqlSelect select, LocalNames locals)
    {
        if (!select.Where.All(_table.IsKeyCondition) || select.Columns.Any(selection => selection.IsSum))
        {
            throw new UnsupportedSqlException("ranges and sums over inserted rows aren't modeled.");
        }

        var local = ChooseLocal(select, locals);
        var where = RowKey.FromConditions(select.Where);
        var found = _markers.FindAll(marker => marker.Row.Matches(select.Where));
        if (found is [var only] && !select.Locks && only.Key.Values == where.Values)
        {
            return new Read(only.Marker, local);
        }

        if (select.Locks && _table.Rows.Count(row => row.Matches(select.Where)) > select.Limit)
        {
            throw new UnsupportedSqlException("picking one of several rows with LIMIT isn't modeled.");
        }

        var cells = found.Select(marker =>
            new RowCell(marker.Marker, new Condition(new Named(marker.Marker), Comparison.Equal, new Literal(1))));
        return new SumRows(_table.Name, local, select.Locks)
        {
            Query = new RowQuery([.. cells], where) { CountsRows = true, IsAggregate = true },
        };
    }
}
