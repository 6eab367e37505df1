using Interview.Simulation.Programs;
using Interview.Simulation.Races;

namespace Interview.Simulation.Scenarios.LostUpdate;

/// <summary>Clients that each add 1 to a counter, in one of several ways.</summary>
/// <remarks>H. Berenson et al., "A Critique of ANSI SQL Isolation Levels", SIGMOD 1995, section 4.1 (P4).</remarks>
public sealed class LostUpdateProgram(Settings settings) : RaceProgram
{
    public string Column { get; init; } = "counter";

    public override int ClientCount => settings.Whole(LostUpdateScenario.Clients);

    internal override IReadOnlyList<RaceInvariant> Invariants =>
        [new("value-is-acknowledged", state => CountLost(state) == 0, "an acknowledged increment is lost")];

    private protected override string Declarations => $"""
        shared {Column} = 0 in totals
        counter Saved hidden
        promise {Column} = Saved
        """;

    /// <summary>Each client's isolation level, or null if it has no transaction.</summary>
    private string? Level => IsolationSetting.GetLevel(settings) ?? settings.Text(LostUpdateScenario.Style) switch
    {
        LostUpdateScenario.RowLock => "read-committed",
        LostUpdateScenario.PostgreSql => "snapshot",
        LostUpdateScenario.MySql => "mysql-repeatable-read",
        _ => null,
    };

    internal long GetCounter(ProgramState state) => System.ValueOf(state, Column);

    /// <summary>Returns the number of acknowledged increments that are missing from the counter.</summary>
    internal long CountLost(ProgramState state) => System.ValueOf(state, "Saved") - GetCounter(state);

    internal override long MeasureDamage(ProgramState state) => CountLost(state);

    private protected override IEnumerable<string> ListSteps(int client)
    {
        var begin = Level is null ? "" : $"begin {Level}; ";
        var end = Level is null ? "; count Saved" : "\ncommit; count Saved";
        var read = $"{begin}read {Column} -> v";
        var write = $"write {Column} = v + 1 \"Writes {{v}} + 1\"";
        var onLoss = Level is null ? "retry" : "stop";
        var (first, last) = settings.Text(LostUpdateScenario.Style) switch
        {
            LostUpdateScenario.Atomic => ("", $"{begin}*update {Column} = {Column} + 1 \"Adds 1\""),
            LostUpdateScenario.CompareAndSet => (read, $"*compare-and-set {Column} from v to v + 1 or {onLoss}"),
            LostUpdateScenario.RowLock => ($"{begin}*read {Column} -> v for update", write),
            _ => (read, write),
        };
        var compute = first.Length == 0 ? "" : "compute next = v + 1";
        return settings.Whole(LostUpdateScenario.Steps) == 2 ? [first, last + end] : [first, compute, last + end];
    }
}
