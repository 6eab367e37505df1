using System.Collections.Immutable;
using System.Numerics;
using Interview.Simulation.Programs;

namespace Interview.Simulation.Races;

/// <summary>Every order in which a program's clients can send their steps, and how each one ends.</summary>
public sealed class Race
{
    public const int MaxStates = 30_000;

    private const int MaxListedOrders = 35;
    private const int MaxGroups = 9;

    /// <summary>Creates a race that's limited to one order.</summary>
    public Race(RaceRun run)
    {
        System = run.System;
        Total = 1;
        Example = run.Order;
        Orders = [new OrderGroup(GetResult(run.Last), 1, run.Order)];
        Groups = Orders;
    }

    private Race(ScheduleSpace space)
    {
        System = space.System;
        Total = space.Total;
        Coverage = RaceCoverage.Measure(space);
        var endings = space.Endings.ToLookup(ending => GetResult(ending.State));
        if (endings.Count > MaxGroups)
        {
            endings = space.Endings.ToLookup(ending => new RaceResult(GetOutcome(ending.State), []));
        }

        Groups = [.. endings.OrderBy(group => group.Key.Outcome).Select(group => CreateGroup(space, group))];
        if (Total <= MaxListedOrders)
        {
            Orders = [.. space.ListRuns().Select(order => new OrderGroup(GetResult(Run(order).Last), 1, order))];
        }

        var worstStates = space.Endings.Select(ending => ending.State).Where(state => GetOutcome(state) == Outcome);
        Example = Coverage.LostUpdate is { } lost ? Run(lost.Order).Order : space.FindRun(worstStates.ToHashSet());
    }

    public ProgramSystem System { get; }

    public ConcurrentProgram Program => System.Program;

    public BigInteger Total { get; }

    public RaceCoverage Coverage { get; } = RaceCoverage.Complete;

    /// <summary>Each order on its own. Empty if there are too many to list.</summary>
    public ImmutableArray<OrderGroup> Orders { get; } = [];

    /// <summary>The orders by final values, or only by outcome if too many differ. The worst come first.</summary>
    public ImmutableArray<OrderGroup> Groups { get; }

    /// <summary>The worst outcome of any order.</summary>
    public RaceOutcome Outcome => Groups[0].Result.Outcome;

    /// <summary>An order with the worst outcome, in which the clients overlap, or one that loses an update.</summary>
    public Sequence<int> Example { get; }

    /// <summary>Tries every order, or returns null if the program has more than <see cref="MaxStates"/>.</summary>
    public static Race? Explore(ConcurrentProgram program) =>
        ScheduleSpace.Count(RaceRun.CreateSystem(program), MaxStates).Space is { } space ? new Race(space) : null;

    public RaceRun Run(IEnumerable<int> order) => RaceRun.Start(System, order).Finish();

    public BigInteger Count(RaceOutcome outcome) =>
        Sum(Groups.Where(group => group.Result.Outcome == outcome).Select(group => group.Count));

    public RaceOutcome GetOutcome(ProgramState state)
    {
        if (System.IsBroken(state))
        {
            return RaceOutcome.Fails;
        }

        if (ListRejected(state).Any())
        {
            return RaceOutcome.NeedsRetry;
        }

        if (FindMessage(Program.Labels.Warnings, state) is not null)
        {
            return RaceOutcome.HasDrawback;
        }

        return RaceOutcome.Works;
    }

    public RaceResult GetResult(ProgramState state) => new(
        GetOutcome(state),
        [
            .. Program.Promise.SelectMany(condition => condition.Names)
                .Except(Program.Labels.HiddenCounters, StringComparer.Ordinal)
                .Select(name => (name, System.ValueOf(state, name))),
        ]);

    /// <summary>Lists the threads that were aborted, or that gave up on a compare-and-set.</summary>
    public static IEnumerable<int> ListRejected(ProgramState state) => state.Threads.Index()
        .Where(thread => thread.Item.End == ThreadEnd.Refused || thread.Item.HasConflict)
        .Select(thread => thread.Index);

    public string? FindMessage(IEnumerable<ProgramMessage> messages, ProgramState state) =>
        messages.FirstOrDefault(message => message.When?.Holds(name => System.ValueOf(state, name)) ?? true)?.Text;

    private static OrderGroup CreateGroup(
        ScheduleSpace space, IGrouping<RaceResult, (ProgramState State, BigInteger Runs)> endings)
    {
        var count = Sum(endings.Select(ending => ending.Runs));
        var example = space.FindRun(endings.Select(ending => ending.State).ToHashSet());
        return new OrderGroup(endings.Key, count, example);
    }

    private static BigInteger Sum(IEnumerable<BigInteger> counts)
    {
        var sum = BigInteger.Zero;
        foreach (var count in counts)
        {
            sum += count;
        }

        return sum;
    }
}

/// <summary>How an order ends, from worst to best.</summary>
public enum RaceOutcome
{
    Fails,
    NeedsRetry,
    HasDrawback,
    Works,
}

/// <summary>An outcome, with the final values that the invariant refers to.</summary>
public sealed record RaceResult(RaceOutcome Outcome, Sequence<(string Name, long Value)> Values);

/// <summary>The number of orders with the same result, and one of them.</summary>
public sealed record OrderGroup(RaceResult Result, BigInteger Count, Sequence<int> Example);
