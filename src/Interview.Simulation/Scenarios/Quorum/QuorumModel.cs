using System.Collections.Immutable;
using System.Numerics;
using Interview.Simulation.Formulas.Quorums;
using Interview.Simulation.Kernel;

namespace Interview.Simulation.Scenarios.Quorum;

/// <summary>Simulates a quorum write followed by a read, for the <c>quorum</c> scenario.</summary>
/// <remarks>
/// The highest-numbered replicas are down. The write goes to the W lowest-numbered live replicas. If fewer are live,
/// it's rejected before anything is stored, or, with a sloppy quorum, stand-ins outside the N acknowledge it (G.
/// DeCandia et al., "Dynamo", SOSP 2007, section 4.6). A read queries R live replicas, never a stand-in. It may also
/// occur after the failed replicas recover but before hinted handoff, which is when a sloppy quorum returns stale data.
/// </remarks>
internal static class QuorumModel
{
    /// <summary>Chooses the replicas for a write and a read, so that the read is stale if that's possible.</summary>
    /// <param name="settings">Settings of the scenario <c>quorum</c>.</param>
    /// <param name="seed">The seed for choosing among read quorums with the same outcome.</param>
    public static QuorumPlacement Place(Settings settings, ulong seed)
    {
        var system = BuildSystem(settings);
        var live = system.Replicas - settings.Whole(QuorumScenario.Down);
        if (live < system.WriteQuorum && !settings.IsOn(QuorumScenario.Sloppy))
        {
            return Placement(system, live, holders: 0, QuorumOutcome.WriteRefused, hasReturned: false, asked: 0);
        }

        var holders = Math.Min(system.WriteQuorum, live);
        var whileDown = ReadSets(live, system.ReadQuorum);
        var afterReturn = ReadSets(system.Replicas, system.ReadQuorum);
        var random = new Xoshiro256(seed);
        var holdersDown = Math.Min(settings.Whole(QuorumScenario.HoldersDown), holders);
        if (holdersDown > 0)
        {
            var reachable = afterReturn.RemoveAll(set => ContainsAnyOfFirst(set, holdersDown));
            var (outcome, asked) = ChooseRead(reachable, holders, random);
            var placement = Placement(system, live, holders, outcome, hasReturned: live < system.Replicas, asked);
            return placement with { HoldersDown = holdersDown };
        }

        var stale = Missing(whileDown, holders);
        if (!stale.IsEmpty)
        {
            return Placement(system, live, holders, QuorumOutcome.Misses, hasReturned: false, Draw(stale, random));
        }

        var staleLater = Missing(afterReturn, holders);
        if (!staleLater.IsEmpty)
        {
            return Placement(system, live, holders, QuorumOutcome.Misses, hasReturned: true, Draw(staleLater, random));
        }

        if (whileDown.IsEmpty)
        {
            return Placement(system, live, holders, QuorumOutcome.ReadRefused, hasReturned: false, asked: 0);
        }

        return Placement(system, live, holders, QuorumOutcome.Sees, hasReturned: false, Draw(whileDown, random));
    }

    internal static QuorumSystem BuildSystem(Settings settings) => new(
        settings.Whole(QuorumScenario.Replicas),
        settings.Whole(QuorumScenario.WriteQuorum),
        settings.Whole(QuorumScenario.ReadQuorum));

    private static (QuorumOutcome Outcome, uint Asked) ChooseRead(
        ImmutableArray<uint> sets, int holders, Xoshiro256 random)
    {
        if (sets.IsEmpty)
        {
            return (QuorumOutcome.ReadRefused, 0);
        }

        var stale = Missing(sets, holders);
        if (stale.IsEmpty)
        {
            return (QuorumOutcome.Sees, Draw(sets, random));
        }

        return (QuorumOutcome.Misses, Draw(stale, random));
    }

    private static QuorumPlacement Placement(
        QuorumSystem system, int live, int holders, QuorumOutcome outcome, bool hasReturned, uint asked)
    {
        ImmutableArray<ReplicaPlacement> replicas =
        [
            .. Enumerable.Range(0, system.Replicas).Select(i => new ReplicaPlacement(
                $"S{i + 1}", IsDown: i >= live, HoldsWrite: i < holders, IsAsked: Contains(asked, i))),
        ];
        if (outcome == QuorumOutcome.WriteRefused)
        {
            return new(system, replicas, StandIns: 0, outcome, hasReturned, WhileDown: null, AfterReturn: null);
        }

        var standIns = system.WriteQuorum - holders;
        var whileDown = live >= system.ReadQuorum ? Count(ReadSets(live, system.ReadQuorum), holders) : null;
        var afterReturn = Count(ReadSets(system.Replicas, system.ReadQuorum), holders);
        return new(system, replicas, standIns, outcome, hasReturned, whileDown, afterReturn);
    }

    /// <summary>
    /// Returns all subsets of a given size of the first replicas (at most 7), as bitmasks. Bit 0 is S1.
    /// </summary>
    private static ImmutableArray<uint> ReadSets(int among, int size) =>
    [
        .. Enumerable.Range(0, 1 << among)
            .Select(mask => (uint)mask)
            .Where(mask => BitOperations.PopCount(mask) == size),
    ];

    /// <summary>Returns the read sets that miss the write, because they contain none of its holders.</summary>
    private static ImmutableArray<uint> Missing(ImmutableArray<uint> sets, int holders) =>
        sets.RemoveAll(set => ContainsAnyOfFirst(set, holders));

    private static bool Contains(uint set, int replica) => (set & (1u << replica)) != 0;

    /// <summary>Whether a set has any of the first replicas.</summary>
    private static bool ContainsAnyOfFirst(uint set, int count) => (set & ((1u << count) - 1)) != 0;

    private static ReadSetCount Count(ImmutableArray<uint> sets, int holders)
    {
        var missing = Missing(sets, holders).Length;
        return new ReadSetCount(sets.Length - missing, missing);
    }

    private static uint Draw(ImmutableArray<uint> sets, Xoshiro256 random) => sets[random.Below(sets.Length)];
}
