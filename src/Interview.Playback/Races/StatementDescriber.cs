using Interview.Playback.Drawing;
using Interview.Simulation.Programs;

namespace Interview.Playback.Races;

/// <summary>Says in plain words what a statement did.</summary>
internal sealed class StatementDescriber(ProgramSystem system, ExecutedStatement executed)
{
    private ConcurrentProgram Program => system.Program;

    private ProgramState Before => executed.Before;

    private ProgramState After => executed.Result.State;

    private string Value => Program.FormatValue(executed.Result.Values[0]);

    /// <summary>Returns the description, or an empty string if there's nothing to say.</summary>
    public string Describe()
    {
        var changedNoRow = executed is { Statement: Insert or Update or SetKey or ClaimEvents, Result.Values: [] };
        var hasStopped = After.Threads[executed.Thread].End is ThreadEnd.CheckFailed or ThreadEnd.NoRow;
        var isMiss = executed.Result.HasJumped || changedNoRow || hasStopped;
        var label = isMiss ? executed.Statement.FailureLabel : executed.Statement.Label;
        if (label is not null)
        {
            return system.Fill(label, After, executed.Thread);
        }

        return isMiss ? DescribeMiss() : DescribeSuccess();
    }

    private string DescribeMiss() => executed.Statement switch
    {
        CompareAndSet swap when executed.Result.HasJumped => swap.Resends ? "0 rows: resends" : "0 rows: reads again",
        CompareAndSet => "0 rows: not saved",
        Branch { Expected: not null } => "Skips a step",
        Branch => "No: skipped",
        Require => "The check fails: stops",
        SetKey { IsCommand: true } => "Already exists",
        { IsCommand: true } => "0 rows",
        Insert { Continues: true } => "0 rows, which it ignores",
        Update { Continues: true } => "0 rows",
        SetKey or Insert => "Already exists: stops",
        _ => "0 rows: stops",
    };

    private string DescribeSuccess() => executed.Statement switch
    {
        Read read => DescribeRead(Program.Variable(read.Variable)),
        LockingRead => $"Locks, and reads {Value}",
        SumRows when executed.Result.Values.Count == 0 => "Finds no row",
        SumRows { Query.CountsRows: true } => $"Finds {Value} {(Value == "1" ? "row" : "rows")}",
        SumRows => $"Reads {Prose.FormatList(executed.Result.Values.Select(Program.FormatValue))}",
        Write or Update or CompareAndSet => $"Writes {Value}",
        Insert => "Inserted",
        Compute compute => $"Gets {Program.FormatValue(Program.GetLocal(After, executed.Thread, compute.Local))}",
        Commit or Rollback when Before.Threads[executed.Thread].Open is null => "No transaction is open",
        Commit => "Committed",
        Rollback => "Rolled back",
        Acquire => "Gets the lock",
        Release => "Releases the lock",
        Count count when !Program.Labels.HiddenCounters.Contains(count.Counter, StringComparer.Ordinal) =>
            $"Adds {count.Amount} to {count.Counter}",
        CountOnce count => Before.Counters == After.Counters ? "Ignored as a duplicate" : $"Adds 1 to {count.Counter}",
        Crash => Before.Threads[executed.Thread].Open is null ? "Crashes" : "Crashes: rolled back",
        Restart => "Crashes, and restarts",
        Sleep => DescribeSleep(),
        KeyStatement command => DescribeCommand(command),
        QueueStatement statement => DescribeEvents(statement),
        _ => "",
    };

    private string DescribeRead(int row)
    {
        var value = executed.Result.Values[0];
        if (Program.Variables[row].Storage == Storage.Marker)
        {
            return value == 0 ? "Not found" : "Found";
        }

        if (value != Rows.Newest(Before, executed.Thread, row))
        {
            return $"Reads {Value} from its snapshot";
        }

        if (Rows.Holder(Before, executed.Thread, row) is { } writer && Rows.Newest(Before, writer, row) != value)
        {
            return $"Reads {Value}, the committed value";
        }

        return $"Reads {Value}";
    }

    private string DescribeSleep()
    {
        var expired = After.Ttls.Index()
            .Where(ttl => ttl.Item == RedisKeys.Missing && Before.Ttls[ttl.Index] != RedisKeys.Missing)
            .Select(ttl => Program.Variables[ttl.Index].Name)
            .ToList();
        return expired.Count == 0 ? "Time passes" : $"Meanwhile, {Prose.FormatList(expired, "expires", "expire")}";
    }

    private string DescribeCommand(KeyStatement command) => (command, executed.Result.Values.Items) switch
    {
        (GetKey, []) => "Not found",
        (GetKey, _) => $"Reads {Value}",
        (SetKey { OnlyIfMissing: true }, _) => "Gets the key",
        (SetKey, _) => $"Stores {Program.FormatValue(system.ValueOf(After, command.Key))}",
        (IncrementKey, _) => $"Now {Value}",
        (DeleteKey, [1]) => "Deleted",
        (DeleteKey, _) => "Deletes nothing",
        (ExpireKey, [1]) => "The TTL is set",
        (ExpireKey, _) => "Not found",
    };

    private string DescribeEvents(QueueStatement statement)
    {
        var ids = executed.Result.Values;
        var events = $"{(ids.Count == 1 ? "event" : "events")} {Prose.FormatList(ids.Select(id => $"{id}"))}";
        return statement switch
        {
            AppendEvent => $"Inserts {events}",
            ClaimEvents => $"Claims {events}",
            PollEvents when ids.Count == 0 => "Finds nothing",
            PublishEvents when ids.Count > 0 => $"Publishes {events}",
            _ => "",
        };
    }
}
