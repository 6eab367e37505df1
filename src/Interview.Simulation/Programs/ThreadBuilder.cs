using Interview.Simulation.Programs.Sql;

namespace Interview.Simulation.Programs;

/// <summary>Groups a thread's statements into steps.</summary>
/// <remarks>
/// A line is one step. But another client can get in between two SQL statements or Redis commands, so a second one in
/// a line starts a new step, except between MULTI and EXEC. The short notation joins whatever is in a line.
/// </remarks>
internal sealed class ThreadBuilder(string name, LocalNames locals, LineReader line, int at)
{
    private readonly List<(int Indent, List<SourceStatement> Conditions)> _blocks = [];
    private IsolationLevel? _nextLevel;
    private bool _startsStep;
    private bool _stepHasCommand;
    private bool _isInMulti;

    public string Name => name;

    public LocalNames Locals => locals;

    /// <summary>Where the thread starts.</summary>
    public (LineReader Line, int At) Place => (line, at);

    public List<List<SourceStatement>> Steps { get; } = [];

    /// <summary>Whether the thread has a <c>BEGIN</c> in SQL, whose transcript may stop before the commit.</summary>
    public bool HasSqlTransaction { get; private set; }

    /// <summary>The conditions that a line's next statement depends on.</summary>
    private IEnumerable<SourceStatement> Conditions => _blocks.SelectMany(block => block.Conditions);

    public void StartLine(int indent)
    {
        _blocks.RemoveAll(block => block.Indent >= indent);
        _blocks.Add((indent, []));
        if (!_isInMulti)
        {
            _startsStep = true;
        }
    }

    /// <summary>Only an <c>if</c> at the end of a line applies to the indented lines below it.</summary>
    public void EndLine(bool endsWithCondition)
    {
        if (!endsWithCondition)
        {
            _blocks.RemoveAt(_blocks.Count - 1);
        }
    }

    public void SetMulti(bool isInMulti)
    {
        _isInMulti = isInMulti;
        if (!isInMulti)
        {
            _stepHasCommand = true;
        }
        else if (_stepHasCommand)
        {
            _startsStep = true;
        }
    }

    /// <summary>Adds a statement to the current step, or starts a new one.</summary>
    /// <param name="isCommand">Whether it's written as it would be sent to a server.</param>
    public void Add(SourceStatement source, bool isCommand)
    {
        if (source.Statement is SetIsolationLevel set)
        {
            SetLevel(set.Level, source);
            return;
        }

        if (source.Statement is Begin begin)
        {
            HasSqlTransaction |= isCommand;
            source = source with { Statement = ChangeLevel(begin, _nextLevel, source) };
            _nextLevel = null;
            isCommand = false;
        }

        var isSecondCommand = isCommand && _stepHasCommand && !_isInMulti;
        if (_startsStep || isSecondCommand)
        {
            // An "if" that has a line to itself isn't a step: the first statement below it joins it.
            if (Steps.Count == 0 || !Steps[^1].SequenceEqual(Conditions))
            {
                Steps.Add([.. Conditions]);
            }

            _startsStep = false;
            _stepHasCommand = false;
        }

        _stepHasCommand |= isCommand;
        Steps[^1].Add(source);
        if (source.Statement is Branch)
        {
            _blocks[^1].Conditions.Add(source);
        }

        AddLocals(source.Statement);
    }

    /// <summary>Translates the SQL, and commits a transaction that a transcript leaves open.</summary>
    public ThreadProgram Build(SqlSchema schema)
    {
        var last = Steps.SelectMany(step => step)
            .LastOrDefault(source => source.Statement is Begin or Commit or Rollback or Crash or Restart);
        if (HasSqlTransaction && last is { Statement: Begin })
        {
            Steps.Add([last with { Statement = new Commit() }]);
        }

        for (var step = 0; step < Steps.Count; step++)
        {
            Steps[step] = [.. Steps[step].SelectMany(source => Translate(source, schema))];
        }

        var steps = Steps.Select(step => new ProgramStep([.. step.Select(source => source.Statement)]));
        return new ThreadProgram(name, [.. steps]);
    }

    private static Begin ChangeLevel(Begin begin, IsolationLevel? level, SourceStatement source)
    {
        if (level is null || begin.Level != IsolationLevel.MySqlRepeatableRead)
        {
            return begin with { Level = level ?? begin.Level };
        }

        if (level != IsolationLevel.Snapshot)
        {
            throw source.Fault("of MySQL's levels, only Repeatable Read is modeled. PostgreSQL has all three.");
        }

        return begin;
    }

    private void SetLevel(IsolationLevel level, SourceStatement source)
    {
        var previous = Steps.LastOrDefault()?.LastOrDefault();
        if (previous is { Statement: Begin begin })
        {
            Steps[^1][^1] = previous with { Statement = ChangeLevel(begin, level, source) };
        }
        else
        {
            _nextLevel = level;
        }
    }

    private void AddLocals(Statement statement)
    {
        if (statement is SqlSelect select)
        {
            locals.HasAllColumns |= select.Columns.Count == 0;
            foreach (var selection in select.Columns)
            {
                locals.Add(selection.Local);
            }
        }
        else if (statement.Target is { } local)
        {
            locals.Add(local);
        }
    }

    private IEnumerable<SourceStatement> Translate(SourceStatement source, SqlSchema schema)
    {
        if (source.Statement is not SqlCommand command)
        {
            return [source];
        }

        try
        {
            return schema.Translate(command, locals).Select(statement => source with { Statement = statement });
        }
        catch (UnsupportedSqlException error)
        {
            throw source.Fault(error.Message);
        }
    }
}
