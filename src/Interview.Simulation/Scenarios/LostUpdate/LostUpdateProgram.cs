using Interview.Simulation.Programs;

namespace Interview.Simulation.Scenarios.LostUpdate;

/// <summary>Clients that each add 1 to a counter, in one of several ways.</summary>
/// <remarks>
/// H. Berenson et al., "A Critique of ANSI SQL Isolation Levels", SIGMOD 1995, section 4.1 (P4). Every write style has
/// the same number of steps, so that all have the same schedules.
/// </remarks>
public static class LostUpdateProgram
{
    internal const string Counter = "x";
    internal const string Acknowledged = "acknowledged";

    private const string Store = "write x = v + 1";
    private const string Done = "count acknowledged";

    internal static ProgramSystem Build(Settings settings)
    {
        var level = GetLevel(settings);
        var onConflict = level is null ? "retry" : "stop";
        var (first, middle, last) = Steps(settings.Text(LostUpdateScenario.Style), onConflict);
        var steps = settings.Whole(LostUpdateScenario.Steps) == 2 ? $"{first}\n{last}" : $"{first}\n{middle}\n{last}";
        var body = level is null ? $"{steps}; {Done}" : $"begin {level}; {steps}; commit; {Done}";
        var program = ProgramText.Parse(
            $"shared {Counter} = 0\ncounter {Acknowledged}\npromise {Counter} = {Acknowledged}",
            settings.Whole(LostUpdateScenario.Clients),
            _ => body);
        return new ProgramSystem(program, broken: DescribeViolation)
        {
            DescribeStatement = executed => executed.Statement is Count ? "reports success" : null,
        };
    }

    /// <summary>Returns each client's isolation level, or null if it has no transaction.</summary>
    public static string? GetLevel(Settings settings) =>
        IsolationSetting.GetLevel(settings) ?? settings.Text(LostUpdateScenario.Style) switch
        {
            LostUpdateScenario.RowLock => "read-committed",
            LostUpdateScenario.PostgreSql => "snapshot",
            LostUpdateScenario.MySql => "mysql-repeatable-read",
            _ => null,
        };

    /// <summary>Returns the number of acknowledged increments missing from the final counter.</summary>
    internal static long Lost(ProgramState state) => state.Counters[0] - state.Values[0];

    private static string DescribeViolation(ProgramState state) => FormattableString.Invariant(
        $"{state.Counters[0]} increments were acknowledged and the counter is {state.Values[0]}: {Lost(state)} lost.");

    private static (string First, string Middle, string Last) Steps(string style, string onConflict) => style switch
    {
        LostUpdateScenario.Atomic => ("skip", "skip", "update x = x + 1"),
        LostUpdateScenario.CompareAndSet =>
            ("read x -> v", "compute w = v + 1", $"compare-and-set x from v to v + 1 or {onConflict}"),
        LostUpdateScenario.RowLock => ("read x -> v for update", "compute w = v + 1", Store),
        _ => ("read x -> v", "compute w = v + 1", Store),
    };
}
