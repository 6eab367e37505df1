using System.Collections.Concurrent;
using System.Numerics;
using Interview.Simulation.Programs;

namespace Interview.Simulation.Races;

/// <summary>One way in which a race can end: its final values, and which clients stopped early.</summary>
/// <param name="Count">How many orders end this way.</param>
/// <param name="Order">One of them, in which the clients take turns where they can.</param>
internal sealed record RaceEnding(ProgramState State, BigInteger Count, Sequence<int> Order)
{
    /// <summary>It needs no limit, because the scenarios' settings allow only a few hundred programs.</summary>
    private static readonly ConcurrentDictionary<string, RaceEnding[]> ByProgram = new(StringComparer.Ordinal);

    /// <summary>Lists a program's endings. Those whose clients overlap the most come first.</summary>
    public static IReadOnlyList<RaceEnding> ListAll(RaceProgram program) =>
        ByProgram.GetOrAdd(program.Format("", _ => null), static (_, program) => Explore(program.System), program);

    private static RaceEnding[] Explore(ProgramSystem system)
    {
        var space = ScheduleSpace.Of(system);
        return
        [
            .. space.Endings
                .GroupBy(ending => Summarize(ending.State))
                .Select(group => new RaceEnding(
                    group.First().State,
                    group.Aggregate(BigInteger.Zero, (sum, ending) => sum + ending.Runs),
                    space.FindRun(group.Select(ending => ending.State).ToHashSet())))
                .OrderBy(ending => ListSkips(ending.Order, system.Program.Threads.Length), StringComparer.Ordinal),
        ];
    }

    private static object Summarize(ProgramState state) => (
        state.Values,
        state.Counters,
        state.Events?.Published,
        Sequence.Of([.. state.Threads.Select(thread => (thread.End, thread.HasConflict))]));

    /// <summary>A digit for each step, which says how many clients it passes over.</summary>
    private static string ListSkips(Sequence<int> order, int clients) =>
        string.Concat(order.Zip(order.Prepend(-1), (client, previous) => (client - previous - 1 + clients) % clients));
}
