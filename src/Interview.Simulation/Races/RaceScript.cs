using System.Collections.Immutable;
using Interview.Simulation.Programs;
using static System.FormattableString;

namespace Interview.Simulation.Races;

/// <summary>The commands that repeat a run on real servers, and their replies. The conformance tests send it.</summary>
public sealed class RaceScript
{
    /// <summary>Turns a TTL's seconds into hours, so that no key expires while a person pastes commands.</summary>
    private const int TimeScale = 3_600;

    /// <summary>The client whose terminal runs the setup and reads the final values.</summary>
    private const int FirstClient = 0;

    private const string FastForward = "for _, key in ipairs(KEYS) do local ttl = redis.call('TTL', key) "
        + "if ttl > 0 then redis.call('EXPIRE', key, ttl - ARGV[1]) end end";

    private readonly RaceRun _run;
    private readonly ScriptSetup _setup;
    private readonly ImmutableArray<SharedVariable> _keys;

    private RaceScript(RaceRun run)
    {
        _run = run;
        _setup = new ScriptSetup(Program);
        _keys = [.. Program.Variables.Where(variable => variable.Storage == Storage.Key)];
        Steps = [.. ListSetup().Select(step => step with { IsSetup = true }), .. ListRun(), .. ListEnding()];
    }

    public ImmutableArray<ScriptStep> Steps { get; }

    /// <summary>What to open, and any caveats.</summary>
    public string Instructions => ScriptInstructions.Write(_run, Steps);

    private ConcurrentProgram Program => _run.Program;

    private bool HasTables => _keys.Length < Program.Variables.Length;

    private string KeyNames => string.Join(' ', _keys.Select(key => key.Name));

    /// <summary>Writes the script, or returns null if no real system can run the program.</summary>
    public static RaceScript? Create(RaceRun run)
    {
        var program = run.Program;
        var mixesDatabases = program.IsMySql
            && program.Statements.OfType<Begin>().Any(begin => begin.Level != IsolationLevel.MySqlRepeatableRead);
        if (program.Variables.IsEmpty || mixesDatabases || SqlNames.UsesSystemName(program) || MixesTypes(program))
        {
            return null;
        }

        return new RaceScript(run);
    }

    /// <summary>The simulator has no types, so a column can go from a number to a text. A real one can't.</summary>
    private static bool MixesTypes(ConcurrentProgram program) => program.Statements.OfType<Update>()
        .SelectMany(update => update.OtherColumns.Add(new Write(update.Variable, update.Value)))
        .Any(write => ChangesType(program, write));

    private static bool ChangesType(ConcurrentProgram program, Write write)
    {
        if (write.Value is not Literal { IsNull: false } literal)
        {
            return false;
        }

        var column = program.Variables[program.Variable(write.Variable)];
        var startsAsText = program.Labels.Texts.IsText(column.Initial);
        var becomesText = literal.Text is not null;
        return column.Key is not null && column.Initial != TextValues.Null && startsAsText != becomesText;
    }

    private IEnumerable<ScriptStep> ListSetup()
    {
        if (HasTables)
        {
            yield return Sql(FirstClient, string.Join('\n', _setup.ListStatements()));
            for (var thread = 1; thread < Program.Threads.Length; thread++)
            {
                yield return Sql(thread, _setup.UseSchema);
            }
        }

        foreach (var key in _keys)
        {
            var value = Program.Labels.Texts.FormatLiteral(key.Initial);
            var command = key.IsMissing ? $"DEL {key.Name}" : $"SET {key.Name} {value}";
            yield return new(FirstClient, ScriptStep.RedisCli, command);
        }
    }

    private IEnumerable<ScriptStep> ListRun()
    {
        var isWaiting = new bool[Program.Threads.Length];
        foreach (var executed in _run.ListStatements())
        {
            if (CreateStep(executed) is { } step)
            {
                yield return step with { Command = isWaiting[step.Thread] ? "" : step.Command, Source = executed };
                isWaiting[step.Thread] = executed.Result.Holder is not null;
            }

            foreach (var rollback in ListRollback(executed))
            {
                yield return rollback;
            }
        }
    }

    private IEnumerable<ScriptStep> ListRollback(ExecutedStatement executed)
    {
        if (!HasTables)
        {
            yield break;
        }

        var thread = executed.Thread;
        var endsTransaction =
            executed.Before.Threads[thread].Open is not null && executed.Result.State.Threads[thread].Open is null;
        if (executed.Statement is Crash or Restart)
        {
            yield return Sql(thread, Program.IsMySql ? "connect" : "\\connect", "(reconnects, as after a crash)");
            yield return Sql(thread, _setup.UseSchema);
        }
        else if (endsTransaction && executed.Statement is not (Commit or Rollback))
        {
            yield return Sql(thread, "ROLLBACK;", Program.IsMySql ? ReplyFormatter.MySqlOk : "ROLLBACK");
        }
    }

    private IEnumerable<ScriptStep> ListEnding()
    {
        // A terminal that's stuck in a transaction can't read the committed values.
        if (_run.Last.Threads.All(thread => thread.Open is null))
        {
            // Rows without a unique key can be equal, so they can't be read one at a time.
            var distinct = Program.Variables.Index().Where(entry => entry.Item.Key is not { UniqueCount: 0 });
            foreach (var (index, variable) in distinct)
            {
                yield return ReadFinalValue(variable, index);
            }
        }

        if (_setup.Polling == PollMode.Log)
        {
            yield return Sql(FirstClient, ScriptSetup.DropSlot);
        }
    }

    private ScriptStep ReadFinalValue(SharedVariable variable, int index)
    {
        var last = _run.Last;
        if (variable.Storage == Storage.Queue)
        {
            var query = $"SELECT id FROM {SqlNames.Quote(Program, variable.Table)} ORDER BY id;";
            return Sql(FirstClient, query, ReplyFormatter.FormatRows(Program, last.Events!.Committed.Order()));
        }

        Statement read = variable.Storage == Storage.Key ? new GetKey(variable.Name, "") : new Read(variable.Name, "");
        var isMissing = read is GetKey && last.Ttls[index] == RedisKeys.Missing;
        var result = new StatementResult(last, "") { Values = isMissing ? [] : [last.Values[index]] };
        return CreateStep(new ExecutedStatement(FirstClient, read, last, result))!;
    }

    private ScriptStep? CreateStep(ExecutedStatement executed)
    {
        if (executed.Statement is Sleep sleep && !_keys.IsEmpty)
        {
            var script = Invariant($"EVAL \"{FastForward}\" {_keys.Length} {KeyNames} {sleep.Seconds * TimeScale}");
            return new(executed.Thread, ScriptStep.RedisCli, script, "(nil)");
        }

        var command = new CommandFormatter(Program, executed) { TimeScale = TimeScale }.Format();
        var output = ReplyFormatter.Format(Program, executed);
        return command?.Target switch
        {
            CommandTarget.Redis => new(executed.Thread, ScriptStep.RedisCli, command.Text, output),
            CommandTarget.Database when HasTables => Sql(executed.Thread, command.Text, output),
            _ => null,
        };
    }

    private ScriptStep Sql(int thread, string command, string output = "") =>
        new(thread, Program.IsMySql ? ScriptStep.MySql : ScriptStep.Psql, command, output);
}
