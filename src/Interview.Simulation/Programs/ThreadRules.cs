using Interview.Simulation.Programs.Sql;

namespace Interview.Simulation.Programs;

/// <summary>
/// Validates one thread. An <c>if</c> can't skip a lock or a transaction's boundary, so the held mutexes and the open
/// transaction are known at every statement.
/// </summary>
internal sealed class ThreadRules(ConcurrentProgram program, int thread)
{
    private readonly HashSet<string> _locals = new(StringComparer.Ordinal);
    private readonly HashSet<string> _held = new(StringComparer.Ordinal);
    private readonly Dictionary<string, string> _readFrom = new(StringComparer.Ordinal);
    private bool _isOpen;
    private bool _hasClaim;
    private IsolationLevel? _lastLevel;
    private bool _crashed;

    public ProgramFault? FirstFault()
    {
        var steps = program.Threads[thread].Steps;
        for (var step = 0; step < steps.Length; step++)
        {
            for (var statement = 0; statement < steps[step].Statements.Length; statement++)
            {
                if (Fault(steps[step].Statements[statement], steps[step].Statements[..statement]) is { } text)
                {
                    return new ProgramFault(new ProgramPlace(thread, step, statement), text);
                }
            }
        }

        return AtEnd() is { } unfinished ? new ProgramFault(new ProgramPlace(thread), unfinished) : null;
    }

    private string? AtEnd() => (_crashed, _isOpen, _held.Count) switch
    {
        (true, _, _) => null,
        (_, true, _) => "The transaction is never committed.",
        (_, _, > 0) => $"The mutex \"{program.Mutexes.First(_held.Contains)}\" is never released.",
        _ => null,
    };

    private string? Fault(Statement statement, IEnumerable<Statement> earlierInStep)
    {
        if (_crashed)
        {
            return "Nothing can follow a crash.";
        }

        return statement switch
        {
            Begin or Commit or Rollback or Acquire or Release or Crash or Restart or QueueStatement
                when earlierInStep.OfType<Branch>().Any() => "This statement can't follow \"if\" in a step.",
            Branch branch => CheckNames(branch.Condition, own: null),
            Assign assign => Counter(assign.Name) ?? CheckNames(assign.Value, own: null),
            Read read when Has(read.Variable, Storage.Marker) => Set(read.Local, read.Variable),
            Read read => Variable(read.Variable) ?? Set(read.Local, read.Variable),
            LockingRead read => Variable(read.Variable) ?? Set(read.Local, read.Variable),
            Write write => Variable(write.Variable) ?? CheckNames(write.Value, own: null),
            Update update => Variable(update.Variable)
                ?? CheckOtherColumns(update)
                ?? CheckNames(update.Value, update.Variable)
                ?? (update.When is { } guard ? CheckNames(guard, update.Variable) : null),
            CompareAndSet swap => Swap(swap),
            Compute compute => CheckNames(compute.Value, own: null) ?? Set(compute.Local, variable: null),
            Require require => CheckNames(require.Condition, own: null),
            Acquire take => Take(take.Mutex),
            Release release => _held.Remove(release.Mutex) ? null : $"The mutex \"{release.Mutex}\" is not held here.",
            Begin begin => Open(begin.Level),
            Commit or Rollback => Close(),
            Count count => Counter(count.Counter),
            CountOnce count => Counter(count.Counter),
            Crash => MarkCrashed(),
            Restart => Reset(),
            SumRows { Query: { } query } sum =>
                query.Cells.Select(CheckFilter).FirstOrDefault(fault => fault is not null) ?? Set(sum.Local, null),
            SumRows sum when !program.ListRows(sum.Table).Any() => $"There is no table \"{sum.Table}\".",
            SumRows { Locks: true } when !_isOpen => "A sum can lock its rows only in a transaction.",
            SumRows sum => Set(sum.Local, variable: null),
            Insert insert => CheckInsert(insert),
            After after when earlierInStep.Any(earlier => earlier is not After)
                || !program.Threads.Take(thread).Any(other => other.Name == after.Thread) =>
                "\"after\" has to start its step, and name an earlier thread.",
            KeyStatement command => CheckCommand(command),
            QueueStatement queued => CheckQueue(queued),
            _ => null,
        };
    }

    private bool Has(string name, Storage storage) =>
        program.Variables.Any(variable => variable.Name == name && variable.Storage == storage);

    private string? Variable(string name)
    {
        if (Has(name, Storage.Row))
        {
            return null;
        }

        if (Has(name, Storage.Key))
        {
            return $"\"{name}\" is a Redis key. Use get, set, del, incr, or expire.";
        }

        if (Has(name, Storage.Marker))
        {
            return $"\"{name}\" is a marker. Use insert, or a plain read.";
        }

        return $"There is no shared variable \"{name}\".";
    }

    private string? CheckOtherColumns(Update update)
    {
        var row = program.Variables[program.Variable(update.Variable)];
        var unused = program.ListRows(row.Table).Where(other => other.SharesRow(row) && other != row).ToList();
        foreach (var column in update.OtherColumns)
        {
            if (unused.RemoveAll(other => other.Name == column.Variable) == 0)
            {
                return $"\"{column.Variable}\" isn't another column of the table \"{row.Table}\". "
                    + "To set several columns, write UPDATE accounts SET balance = 90, version = 2 WHERE id = 1.";
            }

            if (CheckNames(column.Value, update.Variable) is { } fault)
            {
                return fault;
            }
        }

        return null;
    }

    private string? CheckInsert(Insert insert)
    {
        if (program.IsMySql)
        {
            return StorageRules.MySqlInsertMessage;
        }

        if (!Has(insert.Marker, Storage.Marker))
        {
            return $"There is no marker \"{insert.Marker}\". To add a row, write INSERT INTO {insert.Marker} (id) "
                + "VALUES (1). Phantoms are modeled only for rows that a client inserts in that way.";
        }

        return null;
    }

    private string? CheckFilter(RowCell cell) => cell.Filter is { } filter ? CheckNames(filter, cell.Variable) : null;

    private string? CheckCommand(KeyStatement command) => command switch
    {
        _ when !Has(command.Key, Storage.Key) => $"There is no key \"{command.Key}\".",
        SetKey set => CheckNames(set.Value, own: null),
        DeleteKey { Expected: { } expected } => CheckNames(expected, own: null),
        { Target: { } local } => Set(local, variable: null),
        _ => null,
    };

    private string? CheckQueue(QueueStatement statement)
    {
        if (program.Queue is null)
        {
            return "There is no queue.";
        }

        if (statement is DeleteEvents && !(_hasClaim && _isOpen))
        {
            return "A delete has to follow a claim in the same transaction.";
        }

        _hasClaim = statement is ClaimEvents || (_hasClaim && statement is PublishEvents or AppendEvent);
        return null;
    }

    private string? Reset()
    {
        _locals.Clear();
        _held.Clear();
        _isOpen = false;
        return null;
    }

    private string? Counter(string name) =>
        program.Counters.Contains(name, StringComparer.Ordinal) ? null : $"There is no counter \"{name}\".";

    private string? Set(string local, string? variable)
    {
        if (!ProgramRules.IsName(local) && !local.StartsWith(':'))
        {
            return ProgramRules.InvalidNameMessage(local);
        }

        if (program.Variable(local) >= 0)
        {
            return $"\"{local}\" is a shared variable, so it cannot be a local.";
        }

        _locals.Add(local);
        _readFrom[local] = variable ?? string.Empty;
        return null;
    }

    private string? CheckNames(Condition condition, string? own) =>
        CheckNames(condition.Left, own) ?? CheckNames(condition.Right, own);

    private string? CheckNames(Expression expression, string? own)
    {
        var unknown = expression.Names.FirstOrDefault(name =>
            !_locals.Contains(name)
            && !IsColumn(name, own)
            && !program.Counters.Contains(name, StringComparer.Ordinal));
        return unknown is null
            ? ProgramRules.ExpressionFault(expression)
            : $"\"{unknown}\" isn't a local variable that has been assigned.{DescribeLocals()}";
    }

    private string DescribeLocals() =>
        _locals.Count == 0 ? "" : $" This thread has: {string.Join(", ", _locals.Order(StringComparer.Ordinal))}.";

    private bool IsColumn(string name, string? own) => own is not null
        && program.Variable(name) is >= 0 and var index
        && program.Variables[index].SharesRow(program.Variables[program.Variable(own)]);

    private string? Swap(CompareAndSet swap) => Variable(swap.Variable)
        ?? CheckNames(new Named(swap.Expected), own: null)
        ?? CheckNames(swap.Value, own: null)
        ?? (swap.OnLoss == Loss.Retry ? Retry(swap) : null);

    private string? Retry(CompareAndSet swap)
    {
        if (swap.MaxRetries > ProgramRules.MaxRetries)
        {
            return $"A retry limit can be at most {ProgramRules.MaxRetries}.";
        }

        if (_isOpen)
        {
            return "A compare-and-set that retries can't be used in a transaction: the snapshot would not change.";
        }

        if (!string.Equals(_readFrom.GetValueOrDefault(swap.Expected), swap.Variable, StringComparison.Ordinal))
        {
            return $"\"{swap.Expected}\" must come from a read of \"{swap.Variable}\" to be read again.";
        }

        return RetryPath.Find(program.Threads[thread], swap).All(statement => statement is Read or Compute or Skip)
            ? null
            : "Only read, compute, and skip are allowed between a read and the compare-and-set that retries it.";
    }

    private string? Take(string mutex)
    {
        if (!program.Mutexes.Contains(mutex, StringComparer.Ordinal))
        {
            return $"There is no mutex \"{mutex}\".";
        }

        return _held.Add(mutex) ? null : $"The mutex \"{mutex}\" is already held.";
    }

    private string? Open(IsolationLevel level)
    {
        if (_isOpen)
        {
            return "A transaction is already open.";
        }

        // Conflicts between serializable transactions are tracked per thread.
        if (_lastLevel == IsolationLevel.Serializable)
        {
            return "A serializable transaction has to be its thread's last transaction.";
        }

        _lastLevel = level;
        _isOpen = true;
        _hasClaim = false;
        return null;
    }

    private string? Close()
    {
        if (!_isOpen)
        {
            return "There is no transaction to commit.";
        }

        _isOpen = false;
        return null;
    }

    private string? MarkCrashed()
    {
        _crashed = true;
        return null;
    }
}
