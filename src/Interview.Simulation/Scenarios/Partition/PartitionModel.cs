using System.Collections.Immutable;
using Interview.Simulation.Clusters.Protocols.Raft;
using Interview.Simulation.Formulas;

namespace Interview.Simulation.Scenarios.Partition;

/// <summary>A store whose network is split, under the settings of the scenario <c>partition</c>.</summary>
/// <param name="Sides">How many nodes are on each side; none is empty.</param>
/// <param name="Policy">Which sides answer.</param>
/// <param name="Keys">The number of keys, which are assigned to clients round-robin.</param>
/// <param name="Seconds">How long the split lasts.</param>
/// <param name="HasWitness">Whether side A has one more vote.</param>
/// <remarks>
/// S. Gilbert, N. Lynch, "Brewer's Conjecture", SIGACT News 33(2), 2002. The clients write one after the other, client
/// 1 first, and then each reads the key that it wrote.
/// </remarks>
public sealed record PartitionModel(
    ImmutableArray<int> Sides, string Policy, int Keys, int Seconds, bool HasWitness)
{
    /// <summary>Whether a write needs a majority, wherever it's made.</summary>
    public bool OnlyMajority => Policy is PartitionScenario.MajorityOnly or PartitionScenario.LocalReads;

    public bool IsConsistent => ConflictingKeys.IsEmpty && StaleReaders.IsEmpty;

    public int Nodes => Sides.Sum();

    public int Votes => Nodes + (HasWitness ? 1 : 0);

    public int Majority => RaftRules.Majority(Votes);

    /// <summary>The zero-based indexes of the clients that get responses.</summary>
    public ImmutableArray<int> Served => [.. Enumerable.Range(0, Nodes).Where(client => Answers(GetSide(client)))];

    /// <summary>The zero-based indexes of the sides that serve requests.</summary>
    public ImmutableArray<int> Writers => [.. Enumerable.Range(0, Sides.Length).Where(Answers)];

    /// <summary>The zero-based indexes of the sides that answer reads.</summary>
    internal ImmutableArray<int> Readers => [.. Enumerable.Range(0, Sides.Length).Where(AnswersReads)];

    public bool Progresses => !Writers.IsEmpty;

    /// <summary>The zero-based indexes of keys with acknowledged writes on more than one side.</summary>
    public ImmutableArray<int> ConflictingKeys => [.. Enumerable.Range(0, Keys).Where(IsWrittenOnSeveralSides)];

    /// <summary>The clients that read an older value although a newer one was acknowledged elsewhere.</summary>
    public ImmutableArray<int> StaleReaders =>
        [.. Enumerable.Range(0, Nodes).Where(client => AnswersReads(GetSide(client)) && MissesLatestWrite(client))];

    /// <summary>The key that a run follows: one with a problem, if there is any.</summary>
    public int ShownKey => ConflictingKeys.Concat(StaleReaders.Select(GetKey)).FirstOrDefault();

    /// <summary>One client for each side. It uses <see cref="ShownKey"/> if any client on its side does.</summary>
    public ImmutableArray<int> Representatives =>
    [
        .. Enumerable.Range(0, Nodes)
            .GroupBy(GetSide)
            .Select(side => side.FirstOrDefault(client => GetKey(client) == ShownKey, side.First())),
    ];

    /// <summary>A description of the partition, such as <c>sides of 3 and 2</c>.</summary>
    public string Sizes => $"sides of {string.Join(" and ", Sides)}";

    public string WhyOneTruth
    {
        get
        {
            if (!IsConsistent)
            {
                return $"{FormatCount(ConflictingKeys.Length, "key")} acknowledged on more than one side, and "
                    + $"{FormatCount(StaleReaders.Length, "fresh read")} older than an acknowledged write.";
            }

            if (OnlyMajority)
            {
                return $"At most one side can have {Majority} of {Votes} votes.";
            }

            return Sides.Length == 1 ? "The network is not split." : "No key is written on two sides.";
        }
    }

    public string WhyProgress
    {
        get
        {
            if (OnlyMajority)
            {
                var votesBySide = string.Join(" + ", Sides.Select((_, side) => GetVotes(side)));
                var outcome = Progresses ? $"side {Name(Writers[0])} keeps serving" : "no side keeps serving";
                return $"The sides have {votesBySide} of {Votes} votes, and {Majority} are needed: {outcome}.";
            }

            return Policy == PartitionScenario.OldLeader
                ? "The old leader's side keeps serving."
                : "Every side answers.";
        }
    }

    public static PartitionModel Of(Settings settings)
    {
        var nodes = settings.Whole(PartitionScenario.Nodes);
        var sideA = settings.Whole(PartitionScenario.SideA);
        var sideB = Math.Min(settings.Whole(PartitionScenario.SideB), nodes - sideA);
        int[] sizes = [sideA, sideB, nodes - sideA - sideB];
        return new(
            [.. sizes.Where(size => size > 0)],
            settings.Text(PartitionScenario.Policy),
            settings.Whole(PartitionScenario.Keys),
            settings.Whole(PartitionScenario.Duration),
            settings.IsOn(PartitionScenario.Witness));
    }

    internal static string Name(int side) => $"{(char)('A' + side)}";

    internal int GetKey(int client) => client % Keys;

    public int GetVotes(int side)
    {
        var reachesWitness = HasWitness && side == 0;
        return reachesWitness ? Sides[side] + 1 : Sides[side];
    }

    internal bool HasMajority(int side) => GetVotes(side) >= Majority;

    /// <summary>Whether a side accepts writes. The old leader is on the last side.</summary>
    public bool Answers(int side) => Policy switch
    {
        PartitionScenario.AcceptEverywhere => true,
        PartitionScenario.OldLeader => HasMajority(side) || side == Sides.Length - 1,
        _ => HasMajority(side),
    };

    public bool AnswersReads(int side) => Policy == PartitionScenario.LocalReads || Answers(side);

    internal int GetSide(int client)
    {
        var side = 0;
        var endOfSide = Sides[0];
        while (client >= endOfSide)
        {
            side++;
            endOfSide += Sides[side];
        }

        return side;
    }

    private bool IsWrittenOnSeveralSides(int key) => GetWriters(key).Select(GetSide).Distinct().Count() > 1;

    private bool MissesLatestWrite(int client)
    {
        var writers = GetWriters(GetKey(client));
        return !writers.IsEmpty && GetSide(writers[^1]) != GetSide(client);
    }

    /// <summary>Returns the clients whose writes to a key are acknowledged, in write order.</summary>
    private ImmutableArray<int> GetWriters(int key) => [.. Served.Where(client => GetKey(client) == key)];

    private static string FormatCount(int number, string noun) =>
        ProseNumber.Count(number, $"{noun} is", $"{noun}s are");
}
