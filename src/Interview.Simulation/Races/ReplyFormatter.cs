using System.Globalization;
using Interview.Simulation.Programs;

namespace Interview.Simulation.Races;

/// <summary>Writes what psql, mysql, or redis-cli shows for a statement, without table borders or timings.</summary>
public static class ReplyFormatter
{
    internal const string MySqlOk = "Query OK, 0 rows affected";

    public static string Format(ConcurrentProgram program, ExecutedStatement executed)
    {
        if (executed.Result.Holder is { } holder)
        {
            var name = program.Threads[holder].Name;
            return $"(waits for {program.Labels.Threads.GetValueOrDefault(name, name)})";
        }

        if (new CommandFormatter(program, executed).Error is { } error)
        {
            return error;
        }

        var values = executed.Result.Values;
        return executed.Statement switch
        {
            KeyStatement when values.Count == 0 => "(nil)",
            SetKey => "OK",
            GetKey => $"\"{FormatRows(program, values)}\"",
            KeyStatement => $"(integer) {FormatRows(program, values)}",
            Read or LockingRead or SumRows or AppendEvent or ClaimEvents or PollEvents => FormatRows(program, values),
            _ => FormatStatus(program, executed),
        };
    }

    internal static string FormatRows(ConcurrentProgram program, IEnumerable<long> values) =>
        string.Join(", ", values.Select(program.Labels.Texts.Format).DefaultIfEmpty("(0 rows)"));

    private static string FormatStatus(ConcurrentProgram program, ExecutedStatement executed)
    {
        if (program.IsMySql)
        {
            return ChangesRow(program, executed) ? "Query OK, 1 row affected" : MySqlOk;
        }

        var count = executed.Result.Values.Count.ToString(CultureInfo.InvariantCulture);
        return executed.Statement switch
        {
            Begin => "BEGIN",
            Commit => "COMMIT",
            Rollback => "ROLLBACK",
            Insert => $"INSERT 0 {count}",
            DeleteEvents => $"DELETE {count}",
            _ => $"UPDATE {count}",
        };
    }

    private static bool ChangesRow(ConcurrentProgram program, ExecutedStatement executed) =>
        executed is { Statement.LockedVariable: { } variable, Result.Values: [var written] }
        && written != Rows.Newest(executed.Before, executed.Thread, program.Variable(variable));
}
