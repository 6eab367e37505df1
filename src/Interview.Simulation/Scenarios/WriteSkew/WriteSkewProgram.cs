using System.Globalization;
using Interview.Simulation.Programs;

namespace Interview.Simulation.Scenarios.WriteSkew;

/// <summary>Doctors who each count who is on call and leave if at least two are.</summary>
/// <remarks>
/// H. Berenson et al., "A Critique of ANSI SQL Isolation Levels", SIGMOD 1995, section 4.2 (A5B). Each doctor takes two
/// steps: count the rows, which fixes the snapshot, then write their own row and commit. If the commit were a separate
/// step, two doctors would have 20 schedules, 18 of which violate the rule.
/// </remarks>
internal static class WriteSkewProgram
{
    public static ProgramSystem Build(Settings settings)
    {
        var level = settings.Text(WriteSkewScenario.Level);
        var repair = settings.Text(WriteSkewScenario.Repair);
        var names = "abc"[..settings.Whole(WriteSkewScenario.Doctors)];
        var locks = repair == WriteSkewScenario.LockRows ? " for update" : string.Empty;
        var reads = string.Concat(names.Select(name => $"; read {name} -> {name}_seen{locks}"));
        var seen = string.Join(" + ", names.Select(name => $"{name}_seen"));
        var conflict = repair == WriteSkewScenario.CounterRow
            ? "update on_call = on_call - 1 when on_call >= 2; "
            : string.Empty;
        var declarations = string.Concat(names.Select(name => $"shared {name} = 1\n"))
            + string.Create(CultureInfo.InvariantCulture, $"shared on_call = {names.Length}\n")
            + $"promise {string.Join(" + ", names.Select(name => $"{name}"))} >= 1";
        var program = ProgramText.Parse(
            declarations,
            names.Length,
            doctor => $"begin {level}{reads}\nrequire {seen} >= 2; {conflict}write {names[doctor]} = 0; commit");
        return new ProgramSystem(
            program, broken: _ => "No doctor is on call, although each saw a colleague who was.");
    }
}
