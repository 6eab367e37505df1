using Interview.Simulation.Programs.Sql;

namespace Interview.Simulation.Programs;

/// <summary>Validates one thread. An <c>if</c> can't skip a mutex, so the held ones are always known.</summary>
internal sealed class ThreadRules(ConcurrentProgram program, int thread)
{
    private readonly HashSet<string> _locals = [with(StringComparer.Ordinal)];
    private readonly HashSet<string> _heldMutexes = [with(StringComparer.Ordinal)];
    private readonly Dictionary<string, string> _readFrom = [with(StringComparer.Ordinal)];
    private readonly TransactionTracker _transaction = new();
    private readonly TextRules? _texts = program.IsTyped ? new TextRules(program) : null;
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
                var current = steps[step].Statements[statement];
                var earlier = steps[step].Statements[..statement];
                if ((CheckStatement(current, earlier) ?? _texts?.FindFault(current)) is { } text)
                {
                    return new ProgramFault(new ProgramPlace(thread, step, statement), text);
                }

                _transaction.Add(current, earlier);
                if (current.SetsRowCount)
                {
                    _locals.Add(LocalNames.RowCount);
                }
            }
        }

        return CheckEnd() is { } unfinished ? new ProgramFault(new ProgramPlace(thread), unfinished) : null;
    }

    private string? CheckEnd()
    {
        if (_crashed)
        {
            return null;
        }

        if (_transaction.MayBeOpen)
        {
            return "The transaction is never committed.";
        }

        if (_heldMutexes.Count > 0)
        {
            return $"The mutex \"{program.Mutexes.First(_heldMutexes.Contains)}\" is never released.";
        }

        return null;
    }

    private string? CheckStatement(Statement statement, IEnumerable<Statement> earlierInStep)
    {
        if (_crashed)
        {
            return "Nothing can follow a crash.";
        }

        return statement switch
        {
            Acquire or Release or Crash or Restart or QueueStatement when earlierInStep.OfType<Branch>().Any() =>
                "A mutex, a queue, or a crash can't follow \"if\": that isn't modeled.",
            Branch branch => CheckNames(branch.Condition, rowVariable: null),
            Assign assign => CheckCounter(assign.Name) ?? CheckNames(assign.Value, rowVariable: null),
            Read read when Has(read.Variable, Storage.Marker) => Set(read.Local, read.Variable),
            Read read => CheckVariable(read.Variable) ?? Set(read.Local, read.Variable),
            LockingRead read => CheckVariable(read.Variable) ?? Set(read.Local, read.Variable),
            Write write => CheckVariable(write.Variable) ?? CheckNames(write.Value, rowVariable: null),
            Update update => CheckUpdate(update),
            CompareAndSet swap => CheckSwap(swap),
            Compute compute => CheckNames(compute.Value, rowVariable: null) ?? Set(compute.Local, variable: null),
            Require require => CheckNames(require.Condition, rowVariable: null),
            Acquire take => Lock(take.Mutex),
            Release release => Unlock(release.Mutex),
            Begin begin => Open(begin.Level),
            Commit => Close("commit"),
            Rollback => Close("roll back"),
            Count count => CheckCounter(count.Counter),
            CountOnce count => CheckCounter(count.Counter),
            Crash => MarkCrashed(),
            Restart => Reset(),
            SumRows sum => CheckSum(sum) ?? Set(sum.Local, variable: null),
            Insert insert => CheckInsert(insert),
            After after => CheckAfter(after, earlierInStep),
            KeyStatement command => CheckCommand(command),
            QueueStatement queued => CheckQueue(queued),
            Sleep or Skip or SetIsolationLevel or SqlCommand => null,
        };
    }

    private bool Has(string name, Storage storage) =>
        program.Variables.Any(variable => variable.Name == name && variable.Storage == storage);

    private string? CheckVariable(string name)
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

    private string? CheckUpdate(Update update) => CheckVariable(update.Variable)
        ?? CheckOtherColumns(update)
        ?? CheckNames(update.Value, update.Variable)
        ?? CheckGuard(update);

    private string? CheckGuard(Update update) => update.When is { } guard ? CheckNames(guard, update.Variable) : null;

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

    private string? CheckAfter(After after, IEnumerable<Statement> earlierInStep)
    {
        var startsStep = earlierInStep.All(earlier => earlier is After);
        var namesEarlierThread = program.Threads.Take(thread).Any(other => other.Name == after.Thread);
        if (!startsStep || !namesEarlierThread)
        {
            return "\"after\" has to start its step, and name an earlier thread.";
        }

        return null;
    }

    private string? CheckSum(SumRows sum)
    {
        if (sum.Query is { } query)
        {
            return query.Cells.Select(CheckFilter).FirstOrDefault(fault => fault is not null);
        }

        if (!program.ListRows(sum.Table).Any())
        {
            return $"There is no table \"{sum.Table}\".";
        }

        if (sum.Locks && !_transaction.MayBeOpen)
        {
            return "A sum can lock its rows only in a transaction.";
        }

        return null;
    }

    private string? CheckFilter(RowCell cell) => cell.Filter is { } filter ? CheckNames(filter, cell.Variable) : null;

    private string? CheckCommand(KeyStatement command)
    {
        if (!Has(command.Key, Storage.Key))
        {
            return $"There is no key \"{command.Key}\".";
        }

        return command switch
        {
            SetKey set => CheckNames(set.Value, rowVariable: null),
            DeleteKey { Expected: { } expected } => CheckNames(expected, rowVariable: null),
            { Target: { } local } => Set(local, variable: null),
            _ => null,
        };
    }

    private string? CheckQueue(QueueStatement statement)
    {
        if (program.Queue is null)
        {
            return "There is no queue.";
        }

        if (statement is DeleteEvents && !(_hasClaim && _transaction.MayBeOpen))
        {
            return "A delete has to follow a claim in the same transaction.";
        }

        if (statement is ClaimEvents)
        {
            _hasClaim = true;
        }
        else if (statement is not (PublishEvents or AppendEvent))
        {
            _hasClaim = false;
        }

        return null;
    }

    private string? Reset()
    {
        _locals.Clear();
        _heldMutexes.Clear();
        return null;
    }

    private string? CheckCounter(string name) =>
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

    private string? CheckNames(Condition condition, string? rowVariable) =>
        CheckNames(condition.Left, rowVariable) ?? CheckNames(condition.Right, rowVariable);

    private string? CheckNames(Expression expression, string? rowVariable)
    {
        var unknown = expression.Names.FirstOrDefault(name =>
            !_locals.Contains(name)
            && !IsColumn(name, rowVariable)
            && !program.Counters.Contains(name, StringComparer.Ordinal));
        if (unknown is null)
        {
            return ProgramRules.ExpressionFault(expression);
        }

        var message = $"\"{unknown}\" isn't a local variable that has been assigned.";
        if (_locals.Count > 0)
        {
            message += $" This thread has: {string.Join(", ", _locals.Order(StringComparer.Ordinal))}.";
        }

        if (program.IsTyped)
        {
            message += " After a command, :rowcount says whether it found or wrote anything.";
        }

        return message;
    }

    private bool IsColumn(string name, string? rowVariable)
    {
        if (rowVariable is null)
        {
            return false;
        }

        var index = program.Variable(name);
        return index >= 0 && program.Variables[index].SharesRow(program.Variables[program.Variable(rowVariable)]);
    }

    private string? CheckSwap(CompareAndSet swap) => CheckVariable(swap.Variable)
        ?? CheckNames(new Named(swap.Expected), rowVariable: null)
        ?? CheckNames(swap.Value, rowVariable: null)
        ?? CheckRetry(swap);

    private string? CheckRetry(CompareAndSet swap)
    {
        if (swap.OnLoss != Loss.Retry)
        {
            return null;
        }

        if (swap.MaxRetries > ProgramRules.MaxRetries)
        {
            return $"A retry limit can be at most {ProgramRules.MaxRetries}.";
        }

        if (_transaction.MayBeOpen)
        {
            return "A compare-and-set that retries can't be used in a transaction: the snapshot would not change.";
        }

        if (!string.Equals(_readFrom.GetValueOrDefault(swap.Expected), swap.Variable, StringComparison.Ordinal))
        {
            return $"\"{swap.Expected}\" must come from a read of \"{swap.Variable}\" to be read again.";
        }

        var repeated = RetryPath.Find(program.Threads[thread], swap);
        if (!repeated.All(statement => statement is Read or Compute or Skip))
        {
            return "Only read, compute, and skip are allowed between a read and the compare-and-set that retries it.";
        }

        return null;
    }

    private string? Lock(string mutex)
    {
        if (!program.Mutexes.Contains(mutex, StringComparer.Ordinal))
        {
            return $"There is no mutex \"{mutex}\".";
        }

        var wasFree = _heldMutexes.Add(mutex);
        return wasFree ? null : $"The mutex \"{mutex}\" is already held.";
    }

    private string? Unlock(string mutex)
    {
        var wasHeld = _heldMutexes.Remove(mutex);
        return wasHeld ? null : $"The mutex \"{mutex}\" is not held here.";
    }

    private string? Open(IsolationLevel level)
    {
        if (_transaction.MayBeOpen)
        {
            return "A transaction is already open.";
        }

        // Conflicts between serializable transactions are tracked per thread.
        if (_lastLevel == IsolationLevel.Serializable)
        {
            return "A serializable transaction has to be its thread's last transaction.";
        }

        _lastLevel = level;
        _hasClaim = false;
        return null;
    }

    private string? Close(string verb)
    {
        if (!_transaction.MayBeOpen)
        {
            return $"There is no transaction to {verb}.";
        }

        _hasClaim = false;
        return null;
    }

    private string? MarkCrashed()
    {
        _crashed = true;
        return null;
    }
}
