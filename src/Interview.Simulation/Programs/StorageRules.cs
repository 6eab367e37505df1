namespace Interview.Simulation.Programs;

/// <summary>Rejects tables that couldn't be created, and combinations that the simulator doesn't model.</summary>
internal static class StorageRules
{
    public const string MySqlInsertMessage = "Inserts can't be used with MySQL, whose gap locks aren't modeled.";

    private const int MaxEvents = 8;

    public static IEnumerable<ProgramFault> FindFaults(ConcurrentProgram program) =>
        from entry in program.Variables.Index()
        let text = FindFault(program, entry.Item)
        where text is not null
        select new ProgramFault(new ProgramPlace(Thread: -1, Step: entry.Index), text);

    private static string? FindFault(ConcurrentProgram program, SharedVariable variable)
    {
        if (variable.Storage == Storage.Key)
        {
            return null;
        }

        if (variable.Storage == Storage.Marker && program.IsMySql && !program.Statements.OfType<Insert>().Any())
        {
            return MySqlInsertMessage;
        }

        var isFromTypedSql = variable.Key is not null;
        if (isFromTypedSql)
        {
            return null;
        }

        var earlier = program.Variables.TakeWhile(other => other != variable);
        if (earlier.Any(other => Conflicts(variable, other)))
        {
            return $"The table \"{variable.Table}\" is already in use. "
                + "Rows that share a table need the same table.column.";
        }

        return variable.Storage switch
        {
            Storage.Row => FindRowFault(program, variable),
            Storage.Queue => FindQueueFault(program, variable),
            _ => null,
        };
    }

    private static string? FindRowFault(ConcurrentProgram program, SharedVariable row)
    {
        if (HasSeveralColumns(program, row) && program.Statements.Any(IsPlainSum))
        {
            return $"The table \"{row.Table}\" has several columns, so the program can't use sum.";
        }

        if (IsPrimaryKey(row))
        {
            return "That column is the table's primary key. Choose another name.";
        }

        return null;
    }

    private static bool Conflicts(SharedVariable variable, SharedVariable other)
    {
        var isSameTable = string.Equals(other.Table, variable.Table, StringComparison.OrdinalIgnoreCase);
        if (other.Storage == Storage.Key || !isSameTable)
        {
            return false;
        }

        return other.Table != variable.Table || other.Column != variable.Column || !CanShareTable(variable, other);
    }

    /// <summary>Whether two variables are markers, rows of one column, or differently named columns of a row.</summary>
    private static bool CanShareTable(SharedVariable variable, SharedVariable other)
    {
        if (variable.Storage == Storage.Marker && other.Storage == Storage.Marker)
        {
            return other.Key is null;
        }

        if (variable.Storage != Storage.Row || other.Storage != Storage.Row)
        {
            return false;
        }

        return variable.Column is not null || !variable.Name.Equals(other.Name, StringComparison.OrdinalIgnoreCase);
    }

    private static bool HasSeveralColumns(ConcurrentProgram program, SharedVariable variable) =>
        variable.Column is null && program.ListRows(variable.Table).Skip(1).Any();

    private static bool IsPlainSum(Statement statement) => statement is SumRows { Query: null };

    private static bool IsPrimaryKey(SharedVariable row)
    {
        var keyColumn = row.Column is null ? "id" : "name";
        return string.Equals(row.Column ?? row.Name, keyColumn, StringComparison.OrdinalIgnoreCase);
    }

    private static string? FindQueueFault(ConcurrentProgram program, SharedVariable queue)
    {
        if (queue != program.Queue || queue.Initial is < 0 or > MaxEvents)
        {
            return $"A program can have one queue, which starts with 0 to {MaxEvents} events.";
        }

        if (program.Variables.Select(other => other.Name).Concat(program.Counters).Any(BrokerState.Metrics.Contains))
        {
            return $"A queue reserves these names: {string.Join(", ", BrokerState.Metrics)}.";
        }

        if (program.Statements.Any(statement => statement is Begin { Level: not IsolationLevel.ReadCommitted }))
        {
            return "A program with a queue has to use read-committed.";
        }

        var modes = program.Statements.OfType<PollEvents>().Select(poll => poll.Mode).Distinct().ToList();
        var pollsOnlyById = modes.TrueForAll(mode => mode == PollMode.Id);
        if (pollsOnlyById || (modes.Count == 1 && AppendsOnlyOnce(program)))
        {
            return null;
        }

        return "A program that polls by horizon or log can't poll another way, claim, or have other variables, "
            + "and each thread can append only once.";
    }

    /// <summary>
    /// Whether the queue is the only variable, no thread claims events, and each thread appends at most once. Event IDs
    /// and transaction IDs are then in the same order.
    /// </summary>
    private static bool AppendsOnlyOnce(ConcurrentProgram program) =>
        program.Variables.Length == 1
        && !program.Statements.OfType<ClaimEvents>().Any()
        && program.Threads.All(
            thread => thread.Steps.SelectMany(step => step.Statements).OfType<AppendEvent>().Count() <= 1);
}
