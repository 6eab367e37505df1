using System.Text.RegularExpressions;

namespace Interview.Simulation.Programs.Sql;

/// <summary>Reads the few forms of SELECT, UPDATE, and INSERT that the simulator can run.</summary>
internal sealed partial class SqlParser(LineReader line, SqlSchema schema)
{
    private readonly SqlTermReader _terms = new(line);

    /// <summary>Reads a SQL command, or returns null if other text comes next, such as <c>update x = 1</c>.</summary>
    public SqlCommand? TryParse()
    {
        if (line.TryTake("select"))
        {
            return ParseSelect();
        }

        if (line.TryTake(UpdateRegex()) is not null)
        {
            return ParseUpdate();
        }

        if (line.TryTake(InsertRegex()) is { } insert)
        {
            return ParseInsert(ignoresConflicts: insert.Groups["ignore"].Success);
        }

        return null;
    }

    private SqlSelect ParseSelect()
    {
        var at = line.At;
        var selectsAll = line.TryTake("*");
        var columns = selectsAll ? [] : _terms.ReadList(ReadSelection);
        ReadTargets(columns, "into");
        line.Expect("from", "and a table");
        if (line.TryTake(LockedSubqueryRegex()) is not null)
        {
            return ParseLockedSubquery(columns);
        }

        var select = ParseFrom(columns);
        if (select is { Locks: true, IsAggregate: true } && !schema.IsMySql)
        {
            throw line.Fault(at, "PostgreSQL doesn't allow FOR UPDATE beside count or sum.");
        }

        if (select.IsAggregate && columns.Exists(column => column is { Column: not null, IsAggregate: false }))
        {
            throw line.Fault(at, "a column beside count or sum needs GROUP BY, which isn't modeled.");
        }

        return select;
    }

    /// <summary>Reads the subquery that the app prints for a total of locked rows, as PostgreSQL requires.</summary>
    private SqlSelect ParseLockedSubquery(List<SqlSelection> columns)
    {
        var select = ParseFrom(columns);
        line.Expect(") as locked", "after the subquery");
        return select;
    }

    private SqlSelect ParseFrom(List<SqlSelection> columns)
    {
        var table = _terms.ReadTable();
        var where = ReadWhere();
        List<(string, bool)> order = [];
        if (line.TryTake("order by"))
        {
            order = _terms.ReadList(() => (_terms.ReadName("a column"), line.TryTakeAny("asc", "desc") == "desc"));
        }

        var limit = line.TryTake("limit") ? (int)line.ReadPositiveNumber() : int.MaxValue;
        var locks = line.TryTakeAny("for update", "for no key update") is not null;
        ReadTargets(columns, "->");
        return new SqlSelect(table, columns, locks) { Where = where, Limit = limit, OrderBy = order };
    }

    private SqlSelection ReadSelection()
    {
        SqlSelection selection;
        if (line.TryTake(CountRegex()) is { } count)
        {
            selection = new SqlSelection(Column: null, LocalNames.FromColumn("count"), IsAggregate: count.Value != "1");
        }
        else if (line.TryTake(SumRegex()) is not null)
        {
            selection = new SqlSelection(_terms.ReadName("a column"), LocalNames.FromColumn("sum"), IsAggregate: true);
            line.Expect(")", "after the column");

            // Skip the end of coalesce(sum(column), 0).
            line.TryTake(", 0 )");
        }
        else
        {
            var column = _terms.ReadName("a column, count(*), or sum(column)");
            selection = new SqlSelection(column, LocalNames.FromColumn(column));
        }

        if (line.TryTake("as"))
        {
            return selection with { Local = ReadLocal() };
        }

        return selection;
    }

    private void ReadTargets(List<SqlSelection> columns, string keyword)
    {
        var at = line.At;
        if (!line.TryTake(keyword))
        {
            return;
        }

        var locals = _terms.ReadList(ReadLocal);
        if (locals.Count != columns.Count)
        {
            throw line.Fault(at, "name the columns, and one local for each.");
        }

        for (var index = 0; index < locals.Count; index++)
        {
            columns[index] = columns[index] with { Local = locals[index] };
        }
    }

    private string ReadLocal()
    {
        line.TryTakeAny(":", "@");
        return LocalNames.FromColumn(_terms.ReadName("the name of a local variable"));
    }

    private SqlUpdate ParseUpdate()
    {
        var table = _terms.ReadTable();
        line.Expect("set", "and a column");
        var assignments = _terms.ReadList(() =>
        {
            var column = _terms.ReadName("a column");
            line.Expect("=", "and the new value");
            return (column, _terms.ReadExpression());
        });
        return new SqlUpdate(table, assignments) { Where = ReadWhere(), Returning = ReadEnding() };
    }

    private SqlInsert ParseInsert(bool ignoresConflicts)
    {
        var table = _terms.ReadName("a table");
        var columns = _terms.TryReadNames();
        line.Expect("values", "and the row");
        var rows = _terms.ReadList(ReadRow);
        List<string> conflictColumns = [];
        if (line.TryTake("on conflict"))
        {
            ignoresConflicts = true;
            conflictColumns = _terms.TryReadNames();
            line.Expect("do nothing", "after ON CONFLICT");
        }

        if (!ignoresConflicts && line.TryTake(ContinueRegex()) is { } ending)
        {
            throw line.Fault(ending.Index, "going on after a duplicate-key error isn't modeled.");
        }

        return new SqlInsert(table, columns, rows)
        {
            IgnoresConflicts = ignoresConflicts,
            ConflictColumns = conflictColumns,
            Returning = ReadEnding(),
        };
    }

    private IReadOnlyList<SqlValue> ReadRow()
    {
        line.Expect("(", "and the row's values");
        var values = _terms.ReadList(_terms.ReadValue);
        line.Expect(")", "after the row's values");
        return values;
    }

    /// <summary>Reads a RETURNING clause, if any. It skips "or continue", which shared links can have.</summary>
    private List<string>? ReadEnding()
    {
        List<string>? columns = null;
        if (line.TryTake("returning"))
        {
            columns = line.TryTake("*") ? [] : _terms.ReadList(() => _terms.ReadName("a column"));
        }

        line.TryTake(ContinueRegex());
        return columns;
    }

    private List<SqlCondition> ReadWhere()
    {
        if (!line.TryTake("where"))
        {
            return [];
        }

        List<SqlCondition> conditions = [_terms.ReadCondition()];
        while (line.TryTake("and"))
        {
            conditions.Add(_terms.ReadCondition());
        }

        return conditions;
    }

    [GeneratedRegex(@"\Gupdate(?=\s+[\w.""`]+\s+((as\s+)?\w+\s+)?set\b)", SqlTermReader.Options, Timeout.Infinite)]
    private static partial Regex UpdateRegex();

    [GeneratedRegex(@"\Ginsert\s+(?<ignore>ignore\s+)?into(?=\s+[\w""`])", SqlTermReader.Options, Timeout.Infinite)]
    private static partial Regex InsertRegex();

    // "SELECT 1" asks whether a row exists.
    [GeneratedRegex(@"\G(count\s*\(\s*(\*|1|id)\s*\)|1\b)", SqlTermReader.Options, Timeout.Infinite)]
    private static partial Regex CountRegex();

    [GeneratedRegex(@"\G(coalesce\s*\(\s*)?sum\s*\(", SqlTermReader.Options, Timeout.Infinite)]
    private static partial Regex SumRegex();

    [GeneratedRegex(
        @"\G\(\s*select\s+\S+\s+from(?=[^()]*\)\s*as\s+locked\b)", SqlTermReader.Options, Timeout.Infinite)]
    private static partial Regex LockedSubqueryRegex();

    [GeneratedRegex(@"\G;?\s*or\s+continue\b", SqlTermReader.Options, Timeout.Infinite)]
    private static partial Regex ContinueRegex();
}
