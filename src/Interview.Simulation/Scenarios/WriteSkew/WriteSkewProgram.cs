using Interview.Simulation.Programs;
using Interview.Simulation.Races;

namespace Interview.Simulation.Scenarios.WriteSkew;

/// <summary>Doctors who each count who is on call, and leave if at least two are.</summary>
/// <remarks>
/// H. Berenson et al., "A Critique of ANSI SQL Isolation Levels", SIGMOD 1995, section 4.2 (A5B). No one else writes a
/// doctor's own row, so that write shares a step with the commit.
/// </remarks>
public sealed class WriteSkewProgram(Settings settings) : RaceProgram
{
    public string Table { get; init; } = "doctors";

    public string Column { get; init; } = "on_call";

    /// <summary>What a doctor is before leaving.</summary>
    public string Before { get; init; } = "on call";

    /// <summary>What a doctor is after leaving.</summary>
    public string After { get; init; } = "off call";

    public string SuccessLabel { get; init; } = "Goes home";

    /// <summary>What a doctor who can't leave does, in lowercase.</summary>
    public string Failure { get; init; } = "stays";

    public string FailureLabel { get; init; } = "Stays";

    public override int ClientCount => settings.Whole(WriteSkewScenario.Doctors);

    internal override IReadOnlyList<RaceInvariant> Invariants =>
        [new("one-on-call", state => CountOnCall(state) >= 1, "every doctor leaves")];

    private protected override string Declarations => $"""
        {string.Join('\n', Keys.Select(key => $"shared {key} = 1 in {Table}.{Column}"))}
        {(Repair == WriteSkewScenario.CounterRow ? $"shared total = {ClientCount} in summary" : "")}
        promise {string.Join(" + ", Keys)} >= 1
        """;

    private string Repair => settings.Text(WriteSkewScenario.Repair);

    private IEnumerable<char> Keys => Enumerable.Range(0, ClientCount).Select(GetLetter);

    internal long CountOnCall(ProgramState state) => Keys.Sum(key => System.ValueOf(state, $"{key}"));

    private protected override IEnumerable<string> ListSteps(int client)
    {
        var sum = Repair == WriteSkewScenario.LockRows ? $"*sum {Table} -> seen for update" : $"sum {Table} -> seen";
        yield return $"begin {settings.Text(WriteSkewScenario.Level)}; {sum} \"Sees {{seen}} {Before}\"; "
            + $"require seen >= 2 else \"{FailureLabel}\"";
        if (Repair == WriteSkewScenario.CounterRow)
        {
            yield return $"*update total = total - 1 when total >= 2 \"Lowers the count\" else \"0 rows: {Failure}\"";
        }

        var key = GetLetter(client);
        yield return $"write {key} = 0 \"Sets {key} to {After}\"; commit \"{SuccessLabel}\"";
    }
}
