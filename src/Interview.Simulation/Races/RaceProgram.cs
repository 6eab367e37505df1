using Interview.Simulation.Kernel;
using Interview.Simulation.Kernel.Runs;
using Interview.Simulation.Programs;

namespace Interview.Simulation.Races;

/// <summary>A race scenario's program for some settings. Its board, its facts, and its drills all run it.</summary>
/// <remarks>A subclass's settable properties are names and labels, which change no order and no outcome.</remarks>
public abstract class RaceProgram
{
    public abstract int ClientCount { get; }

    internal ProgramSystem System => field ??= RaceRun.CreateSystem(ProgramText.Parse(Format("", _ => null)));

    /// <summary>The scenario's invariants, in the order of their declaration.</summary>
    internal abstract IReadOnlyList<RaceInvariant> Invariants { get; }

    private protected abstract string Declarations { get; }

    /// <summary>Writes the program's source text.</summary>
    /// <param name="messages">Declarations that word its result, such as <c>failure "…"</c>.</param>
    /// <param name="getName">Returns a client's display name, or null if it has none.</param>
    public string Format(string messages, Func<int, string?> getName)
    {
        var threads = Enumerable.Range(0, ClientCount).Select(client =>
        {
            var label = getName(client) is { } name ? $" \"{name}\"" : "";
            return $"thread {GetLetter(client)}{label}\n{string.Join('\n', ListSteps(client))}";
        });
        return string.Join('\n', threads.Prepend(messages).Prepend(Declarations));
    }

    /// <summary>How bad an ending is, to choose among orders that all fail or all work. Higher is worse.</summary>
    internal virtual long MeasureDamage(ProgramState state) => 0;

    /// <summary>Runs all steps of the first client, and none of the others'.</summary>
    internal RaceRun RunFirstClient() => RaceRun.Start(System, System.Program.Threads[0].Steps.Select(_ => 0));

    /// <summary>Stalls the first client where that blocks the most others, and runs those as far as they can.</summary>
    internal RaceRun StallFirstClient()
    {
        var threads = System.Program.Threads;
        var others = threads.Index().Skip(1).SelectMany(thread => thread.Item.Steps.Select(_ => thread.Index));
        return Enumerable.Range(0, threads[0].Steps.Length)
            .Select(steps => RaceRun.Start(System, Enumerable.Repeat(0, steps).Concat(others)))
            .MaxBy(run => run.Last.Queue.Count)!;
    }

    internal IModel ToModel() => System.ToModel(
    [
        .. Invariants.Select(invariant => invariant.IsAlways
            ? new Property<ProgramState>(invariant.Name, PropertyKind.Always, invariant.Holds)
            : System.InTheEnd(invariant.Name, invariant.Holds)),
    ]);

    private protected static char GetLetter(int client) => (char)('A' + client);

    /// <summary>Lists a client's steps, with a line for each card on the board.</summary>
    private protected abstract IEnumerable<string> ListSteps(int client);
}
