namespace Interview.Simulation.Programs.Sql;

/// <summary>Adds one table's variables to a program, with the names that a promise uses.</summary>
/// <param name="sharedColumns">The column names that are updated in more than one table.</param>
internal sealed class VariableNames(List<SharedVariable> variables, string table, List<string> sharedColumns)
{
    /// <summary>The variables that were declared for this table, as in <c>shared likes = 0 in posts</c>.</summary>
    public List<SharedVariable> Declared { get; } = variables.FindAll(variable =>
        variable is { Storage: Storage.Row or Storage.Marker, Key: null }
        && variable.Table.Equals(table, StringComparison.OrdinalIgnoreCase));

    /// <summary>Finds a variable that was declared without a table, and has a column's name.</summary>
    public SharedVariable? FindByColumn(string column) => variables.Find(variable =>
        variable is { Storage: Storage.Row, Table: SharedVariable.DefaultTable, Key: null }
        && variable.Name.Equals(column, StringComparison.OrdinalIgnoreCase));

    /// <summary>Names a column's variable, such as <c>balance</c>, or <c>balance_2</c> among several rows.</summary>
    public string Suggest(string column, string? row)
    {
        var name = row is null ? column : $"{column}_{row}";
        return sharedColumns.Contains(column, StringComparer.Ordinal) || IsTaken(name) ? $"{table}_{name}" : name;
    }

    /// <summary>Adds a variable, or puts it in the place of a declared one. Returns its final name.</summary>
    public string Add(SharedVariable variable, SharedVariable? declared)
    {
        if (declared is not null)
        {
            variables[variables.IndexOf(declared)] = variable with { Name = declared.Name };
            return declared.Name;
        }

        var name = string.Concat(variable.Name.Select(letter => char.IsAsciiLetterOrDigit(letter) ? letter : '_'));
        for (var number = 1; !ProgramRules.IsName(name) || IsTaken(name); number++)
        {
            name = FormattableString.Invariant($"row_{number}");
        }

        variables.Add(variable with { Name = name });
        return name;
    }

    public void Remove(SharedVariable declared) => variables.Remove(declared);

    private bool IsTaken(string name) => variables.Exists(variable => variable.Name == name);
}
