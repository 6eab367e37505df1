using System.Collections.Immutable;
using System.Numerics;
using Interview.Simulation.Traces;

namespace Interview.Simulation.Scenarios.QuorumInversion;

/// <summary>
/// The possible quorums of two successive reads, and which pairs return the new value and then the old.
/// </summary>
/// <remarks>
/// The write has reached the lowest-numbered replicas. Sets are bitmasks, with bit 0 for the first replica. All
/// <see cref="Pairs"/> are equally likely.
/// </remarks>
public sealed class InversionModel
{
    private const ulong LeaderOnly = 1UL << InversionNode.Leader;

    /// <summary>Initializes the model from settings of the <c>quorum-inversion</c> scenario.</summary>
    public InversionModel(Settings settings)
    {
        Replicas = settings.Whole(QuorumInversionScenario.Replicas);
        WriteQuorum = settings.Whole(QuorumInversionScenario.WriteQuorum);
        ReadQuorum = settings.Whole(QuorumInversionScenario.ReadQuorum);
        Progress = settings.Whole(QuorumInversionScenario.Progress);
        Readers = settings.Text(QuorumInversionScenario.Readers);
        WriteBack = settings.IsOn(QuorumInversionScenario.WriteBack);
        Sets = HasLeader ? [LeaderOnly] : GetSets(Replicas, ReadQuorum);
        Pairs = Readers == QuorumInversionScenario.SameSet
            ? [.. Sets.Select(set => (set, set))]
            : [.. Sets.SelectMany(first => Sets.Select(second => (first, second)))];
        Inverted = [.. Pairs.Where(pair => ReadsNew(pair.First) && !MeetsAfter(pair.First, pair.Second))];
    }

    /// <summary>N, the number of replicas, from 3 to 5.</summary>
    public int Replicas { get; }

    /// <summary>W, the number of replicas that must store a write, from 1 to N.</summary>
    public int WriteQuorum { get; }

    /// <summary>R, the number of replicas that must respond to a read, from 1 to 3.</summary>
    public int ReadQuorum { get; }

    /// <summary>The number of replicas that have the write when the reads begin, from 1 to N.</summary>
    public int Progress { get; }

    /// <summary>How reads choose replicas: <c>random-sets</c>, <c>same-set</c>, or <c>leader</c>.</summary>
    public string Readers { get; }

    /// <summary>Whether a read stores a new value on the replicas that it asked.</summary>
    public bool WriteBack { get; }

    /// <summary>The possible read quorums, as bitmasks of replicas.</summary>
    public ImmutableArray<ulong> Sets { get; }

    /// <summary>The equally likely pairs of quorums for the two reads, as bitmasks of replicas.</summary>
    public ImmutableArray<(ulong First, ulong Second)> Pairs { get; }

    /// <summary>The quorum pairs in which the first read returns the new value and the second the old.</summary>
    public ImmutableArray<(ulong First, ulong Second)> Inverted { get; }

    /// <summary>The number of responses that a read waits for: R, or 1 when reading from the leader.</summary>
    public int Answers => HasLeader ? 1 : ReadQuorum;

    /// <summary>Whether the write is acknowledged.</summary>
    public bool IsAcknowledged => Progress >= WriteQuorum;

    /// <summary>The number of quorum pairs in which the first read returns the new value.</summary>
    public int PairsThatReadNewFirst => Pairs.Count(pair => ReadsNew(pair.First));

    public bool HasLeader => Readers == QuorumInversionScenario.Leader;

    private ulong AllReplicas => (1UL << Replicas) - 1;

    private ulong Holders => (1UL << Progress) - 1;

    /// <summary>
    /// Determines whether a first read from the given replicas returns the new value. A leader read does only once the
    /// write is acknowledged.
    /// </summary>
    /// <param name="set">A bitmask of the replicas that are read.</param>
    internal bool ReadsNew(ulong set) => HasLeader ? IsAcknowledged : (set & Holders) != 0;

    /// <summary>Determines whether the second read sees the new value, given that the first read did.</summary>
    /// <param name="first">The first read's quorum, as a bitmask of replicas.</param>
    /// <param name="second">The second read's quorum, as a bitmask of replicas.</param>
    internal bool MeetsAfter(ulong first, ulong second)
    {
        var holdersAfterFirstRead = WriteBack ? Holders | first : Holders;
        return (second & holdersAfterFirstRead) != 0;
    }

    /// <summary>
    /// Simulates the two reads on a cluster, using the given quorums of <see cref="Answers"/> replicas each.
    /// </summary>
    /// <param name="first">The first read's quorum, as a bitmask of replicas.</param>
    /// <param name="second">The second read's quorum, as a bitmask of replicas.</param>
    internal InversionRun Run(ulong first, ulong second) => InversionTrace.Run(this, first, second);

    internal InversionRules Rules(ulong first, ulong second) =>
        new(Replicas, WriteQuorum, Answers, WriteBack && !HasLeader, first, second) { HasLeader = HasLeader };

    /// <summary>
    /// Returns rules under which reads query all eligible replicas and use the first responses, starting from the
    /// configured write progress.
    /// </summary>
    internal InversionRules OpenRules()
    {
        var asked = HasLeader ? LeaderOnly : AllReplicas;
        return Rules(asked, asked) with
        {
            Holders = Holders,
            IsSameSet = Readers == QuorumInversionScenario.SameSet,
        };
    }

    private static ImmutableArray<ulong> GetSets(int replicas, int size) =>
    [
        .. Enumerable.Range(0, 1 << replicas)
            .Select(set => (ulong)set)
            .Where(set => BitOperations.PopCount(set) == size),
    ];
}

/// <summary>The result of simulating two successive quorum reads during a write.</summary>
/// <param name="Trace">The events of the run.</param>
/// <param name="FirstIsNew">Whether the first read returned the new value.</param>
/// <param name="SecondIsNew">Whether the second read returned the new value.</param>
internal sealed record InversionRun(Trace Trace, bool FirstIsNew, bool SecondIsNew);
