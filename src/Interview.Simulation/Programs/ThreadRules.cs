namespace Interview.Simulation.Programs;

/// <summary>
/// Validates one thread. Threads don't branch, so the assigned locals, held mutexes, and open transaction are known at
/// every statement.
/// </summary>
internal sealed class ThreadRules(ConcurrentProgram program, int thread)
{
    private readonly HashSet<string> _locals = new(StringComparer.Ordinal);
    private readonly HashSet<string> _held = new(StringComparer.Ordinal);
    private readonly Dictionary<string, string> _readFrom = new(StringComparer.Ordinal);
    private bool _isOpen;
    private bool _hadTransaction;
    private bool _crashed;

    public ProgramFault? FirstFault()
    {
        var steps = program.Threads[thread].Steps;
        for (var step = 0; step < steps.Length; step++)
        {
            for (var statement = 0; statement < steps[step].Statements.Length; statement++)
            {
                if (Fault(steps[step].Statements[statement]) is { } text)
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

    private string? Fault(Statement statement) => _crashed
        ? "Nothing can follow a crash."
        : statement switch
        {
            Read read => Variable(read.Variable) ?? Set(read.Local, read.Variable),
            LockingRead read => Variable(read.Variable) ?? Set(read.Local, read.Variable),
            Write write => Variable(write.Variable) ?? CheckNames(write.Value, own: null),
            Update update => Variable(update.Variable)
                ?? CheckNames(update.Value, update.Variable)
                ?? (update.When is { } guard ? CheckNames(guard, update.Variable) : null),
            CompareAndSet swap => Swap(swap),
            Compute compute => CheckNames(compute.Value, own: null) ?? Set(compute.Local, variable: null),
            Require require => CheckNames(require.Condition, own: null),
            Acquire take => Take(take.Mutex),
            Release release => _held.Remove(release.Mutex) ? null : $"The mutex \"{release.Mutex}\" is not held here.",
            Begin => Open(),
            Commit => Close(),
            Count count => Counter(count.Counter),
            CountOnce count => Counter(count.Counter),
            Crash => MarkCrashed(),
            _ => null,
        };

    private string? Variable(string name) =>
        program.Variable(name) < 0 ? $"There is no shared variable \"{name}\"." : null;

    private string? Counter(string name) =>
        program.Counters.Contains(name, StringComparer.Ordinal) ? null : $"There is no counter \"{name}\".";

    private string? Set(string local, string? variable)
    {
        if (!ProgramRules.IsName(local))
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
            !_locals.Contains(name) && !string.Equals(name, own, StringComparison.Ordinal));
        return unknown is null
            ? ProgramRules.ExpressionFault(expression)
            : $"\"{unknown}\" isn't a local variable that has been assigned.";
    }

    private string? Swap(CompareAndSet swap) => Variable(swap.Variable)
        ?? CheckNames(new Named(swap.Expected), own: null)
        ?? CheckNames(swap.Value, own: null)
        ?? (swap.OnLoss == Loss.Retry ? Retry(swap) : null);

    private string? Retry(CompareAndSet swap)
    {
        if (_isOpen)
        {
            return "A compare-and-set that retries can't be used in a transaction: the snapshot would not change.";
        }

        if (!string.Equals(_readFrom[swap.Expected], swap.Variable, StringComparison.Ordinal))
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

    private string? Open()
    {
        if (_hadTransaction)
        {
            return "A thread can have only one transaction.";
        }

        _hadTransaction = _isOpen = true;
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
