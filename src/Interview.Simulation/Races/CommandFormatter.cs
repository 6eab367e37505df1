using Interview.Simulation.Programs;
using Interview.Simulation.Programs.Sql;

namespace Interview.Simulation.Races;

/// <summary>Writes a statement as SQL or as a Redis command, with its client's current values.</summary>
public sealed class CommandFormatter(ConcurrentProgram program, ExecutedStatement executed)
{
    private const string ForUpdate = "FOR UPDATE";

    private const string DeleteIfEqual =
        "if redis.call('GET', KEYS[1]) == ARGV[1] then return redis.call('DEL', KEYS[1]) end return 0";

    /// <summary>Multiplies each TTL.</summary>
    public int TimeScale { get; init; } = 1;

    /// <summary>The database's message, if it aborted the statement.</summary>
    public string? Error => executed.Result.Error switch
    {
        null => null,
        SqlError.Deadlock when program.IsMySql =>
            "ERROR 1213 (40001): Deadlock found when trying to get lock; try restarting transaction",
        SqlError.Deadlock => "ERROR:  deadlock detected",
        SqlError.DuplicateKey => "ERROR:  duplicate key value violates unique constraint",
        SqlError.ConcurrentUpdate => "ERROR:  could not serialize access due to concurrent update",
        _ => "ERROR:  could not serialize access due to read/write dependencies among transactions",
    };

    /// <summary>Returns the command, or null if the statement has no code to show.</summary>
    public Command? Format() => executed.Statement switch
    {
        Begin begin => Sql(FormatBegin(begin.Level)),
        Commit => Sql("COMMIT"),
        Rollback => Sql("ROLLBACK"),
        Read read => Sql(Select(Find(read.Variable))),
        LockingRead read => Sql($"{Select(Find(read.Variable))} {ForUpdate}", ForUpdate),
        SumRows { Query: { } query } sum => FormatQuery(sum, query),
        SumRows sum => SelectAll(program.ListRows(sum.Table).First(), sum.Locks),
        Write write => Update(Find(write.Variable), write.Value, guard: null),
        Update update => Update(Find(update.Variable), update.Value, update.When, update.OtherColumns),
        CompareAndSet swap => Update(Find(swap.Variable), swap.Value, swap.Guard),
        Insert insert => FormatInsert(insert, Find(insert.Marker)),
        KeyStatement command => FormatRedis(command),
        QueueStatement statement => FormatQueue(statement, executed.Before.Events!.Clients[executed.Thread]),
        Require require when require.Condition.IsNullTest || require.Condition.Names.Any(program.Counters.Contains) =>
            Code($"check({ProgramText.Format(require.Condition)})"),
        Require require => Code($"check({Format(require.Condition, row: null)})"),
        Compute compute => Code($"{compute.Local} = {ProgramText.Format(compute.Value)}"),
        Branch { Expected: null } branch => Code($"check({ProgramText.Format(branch.Condition)})"),
        Assign assign when !program.Labels.HiddenCounters.Contains(assign.Name, StringComparer.Ordinal) =>
            Code($"{assign.Name} = {ProgramText.Format(assign.Value)}"),
        Acquire acquire => Code($"{acquire.Mutex}.lock()"),
        Release release => Code($"{release.Mutex}.unlock()"),
        Sleep sleep => Code($"sleep({Format(sleep.Seconds)} s)"),
        _ => null,
    };

    private static Command Sql(string text, string? clause = null) => new(CommandTarget.Database, $"{text};", clause);

    private static Command Redis(string text, string? clause = null) => new(CommandTarget.Redis, text, clause);

    private static Command Code(string text) => new(CommandTarget.Application, text);

    private string Format(long value) => program.Labels.Texts.FormatLiteral(value);

    private string Quote(string name) => SqlNames.Quote(program, name);

    private string GetColumn(SharedVariable row) => Quote(row.Column ?? row.Name);

    private string Where(SharedVariable row)
    {
        if (row.Key is { } key)
        {
            return $"WHERE {string.Join(" AND ", ListConditions(key))}";
        }

        if (row.Storage == Storage.Marker)
        {
            return $"WHERE id = {program.GetMarkerId(row)}";
        }

        return row.Column is null ? "WHERE id = 1" : $"WHERE name = '{row.Name}'";
    }

    private IEnumerable<string> ListConditions(RowKey key) =>
        key.Values.Select(part => $"{Quote(part.Column)} {(part.Value == "NULL" ? "IS" : "=")} {part.Value}");

    private Command FormatInsert(Insert insert, SharedVariable marker)
    {
        const string IgnoreConflict = "ON CONFLICT DO NOTHING";
        var values = $"VALUES ({program.GetMarkerId(marker)})";
        if (marker.Key is not null)
        {
            var parts = marker.Key.Values;
            var columns = string.Join(", ", parts.Select(part => Quote(part.Column)));
            values = $"({columns}) VALUES ({string.Join(", ", parts.Select(part => part.Value))})";
        }

        var text = $"INSERT INTO {Quote(marker.Table)} {values}";
        return insert.FailsOnDuplicate ? Sql(text) : Sql($"{text} {IgnoreConflict}", IgnoreConflict);
    }

    private Command FormatQuery(SumRows sum, RowQuery query)
    {
        var conditions = ListConditions(query.Where).ToList();
        var row = query.Cells.Count == 0 ? null : Find(query.Cells[0].Variable);
        if (row is { Storage: Storage.Row } && query.Cells[0].Filter is { } filter)
        {
            conditions.Add(Format(filter, row));
        }

        var where = conditions.Count == 0 ? "" : $" WHERE {string.Join(" AND ", conditions)}";
        var value = query.CountsRows ? "1" : GetColumn(row!);
        var rows = $"SELECT {value} FROM {Quote(sum.Table)}{where}";
        var total = query.CountsRows ? "count(*)" : $"coalesce(sum({value}), 0)";
        if (!sum.Locks)
        {
            return Sql(query.IsAggregate ? $"SELECT {total} FROM {Quote(sum.Table)}{where}" : rows);
        }

        // PostgreSQL doesn't allow FOR UPDATE beside an aggregate.
        var locked = $"{rows} {ForUpdate}";
        return Sql(query.IsAggregate ? $"SELECT {total} FROM ({locked}) AS locked" : locked, ForUpdate);
    }

    private string Select(SharedVariable row)
    {
        var value = row.Storage == Storage.Marker ? "count(*)" : GetColumn(row);
        return $"SELECT {value} FROM {Quote(row.Table)} {Where(row)}";
    }

    private Command SelectAll(SharedVariable row, bool locks)
    {
        var select = $"SELECT {GetColumn(row)} FROM {Quote(row.Table)}";
        if (row.Column is not null)
        {
            select += " ORDER BY name";
        }

        return locks ? Sql($"{select} {ForUpdate}", ForUpdate) : Sql(select);
    }

    private static string FormatBegin(IsolationLevel level) => level switch
    {
        IsolationLevel.Snapshot => "BEGIN ISOLATION LEVEL REPEATABLE READ",
        IsolationLevel.Serializable => "BEGIN ISOLATION LEVEL SERIALIZABLE",
        IsolationLevel.MySqlRepeatableRead => "START TRANSACTION",
        _ => "BEGIN",
    };

    private Command Update(SharedVariable row, Expression value, Condition? guard, Sequence<Write> others = default)
    {
        var newValue = Format(value, row);
        var otherAssignments = string.Concat(
            others.Select(other => $"{GetColumn(Find(other.Variable))} = {Format(other.Value, row)}, "));
        var update = $"UPDATE {Quote(row.Table)} SET {otherAssignments}{GetColumn(row)} = {newValue} {Where(row)}";
        if (guard is null)
        {
            return Sql(update, $"{GetColumn(row)} = {newValue}");
        }

        var clause = $"AND {Format(guard, row)}";
        return Sql($"{update} {clause}", clause);
    }

    private Command FormatRedis(KeyStatement command) => command switch
    {
        GetKey => Redis($"GET {command.Key}"),
        SetKey set => FormatSet(set),
        IncrementKey { Amount: 1 } => Redis($"INCR {command.Key}"),
        IncrementKey increment => Redis($"INCRBY {command.Key} {Format(increment.Amount)}"),
        ExpireKey expire => Redis($"EXPIRE {command.Key} {Format(expire.TtlSeconds * TimeScale)}"),
        DeleteKey { Expected: { } expected } =>
            Redis($"EVAL \"{DeleteIfEqual}\" 1 {command.Key} {Format(expected, row: null)}", "== ARGV[1]"),
        DeleteKey => Redis($"DEL {command.Key}"),
    };

    private Command FormatSet(SetKey set)
    {
        var text = $"SET {set.Key} {Format(set.Value, row: null)}";
        if (set.OnlyIfMissing)
        {
            text += " NX";
        }

        if (set.TtlSeconds is { } ttl)
        {
            text += $" EX {Format(ttl * TimeScale)}";
        }

        return Redis(text);
    }

    private Command FormatQueue(QueueStatement statement, QueueClient client)
    {
        const string Horizon = "txid < pg_snapshot_xmin(pg_current_snapshot())";
        var table = Quote(program.Queue!.Table);
        var log = $"{program.Queue.Table}_wal";
        var batch = string.Join(", ", client.Batch.Select(Format));
        var last = Format(client.Polled.Items.LastOrDefault());
        var afterLast = client.Polled.Count == 0 ? "" : $" AND txid > (SELECT txid FROM {table} WHERE id = {last})";
        return statement switch
        {
            AppendEvent => Sql($"INSERT INTO {table} DEFAULT VALUES RETURNING id"),
            ClaimEvents claim =>
                Sql($"SELECT id FROM {table} ORDER BY id LIMIT {Format(claim.Limit)} FOR UPDATE SKIP LOCKED"),
            PollEvents { Mode: PollMode.Id } => Sql($"SELECT id FROM {table} WHERE id > {last} ORDER BY id"),
            PollEvents { Mode: PollMode.Horizon } =>
                Sql($"SELECT id FROM {table} WHERE {Horizon}{afterLast} ORDER BY txid, id", Horizon),
            PollEvents => Sql($"SELECT id FROM {log} OFFSET {Format(client.Polled.Count)}", log),
            DeleteEvents => Sql($"DELETE FROM {table} WHERE id IN ({(batch.Length > 0 ? batch : "NULL")})"),
            PublishEvents => Code($"publish({batch})"),
        };
    }

    private string Format(Condition condition, SharedVariable? row) =>
        $"{Format(condition.Left, row)} {ProgramText.FormatSign(condition)} {Format(condition.Right, row)}";

    /// <summary>Formats an expression, replacing each part that doesn't depend on the row with its value.</summary>
    private string Format(Expression expression, SharedVariable? row)
    {
        var dependsOnRow = row is not null && expression.Names.Any(name => program.Variable(name) >= 0);
        if (!dependsOnRow)
        {
            var isSql = row is not null && executed.Statement.IsCommand;
            return Format(isSql ? expression.EvaluateAsSql(GetLocal) : expression.Evaluate(GetLocal));
        }

        return expression switch
        {
            Sum sum => $"{Format(sum.Left, row)} + {Format(sum.Right, row)}",
            Difference difference => $"{Format(difference.Left, row)} - {Format(difference.Right, row)}",
            Term => GetColumn(Find(expression.Names.Single())),
        };
    }

    private long GetLocal(string name) => program.GetLocal(executed.Before, executed.Thread, name);

    private SharedVariable Find(string name) => program.Variables[program.Variable(name)];
}
