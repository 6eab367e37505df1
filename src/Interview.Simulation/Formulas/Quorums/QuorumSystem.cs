using Interview.Simulation.Kernel;

namespace Interview.Simulation.Formulas.Quorums;

/// <summary>Quorum math for N replicas, where a write waits for W of them and a read waits for R.</summary>
/// <remarks>
/// D. K. Gifford, "Weighted Voting for Replicated Data", SOSP 1979, section 2, with one vote per replica.
/// </remarks>
public sealed record QuorumSystem
{
    /// <summary>The maximum supported number of replicas.</summary>
    public const int MaxReplicas = 1000;

    /// <summary>Creates a quorum system from N, W, and R.</summary>
    /// <param name="replicas">The number of replicas (N); from 1 to 1000.</param>
    /// <param name="writeQuorum">The number of replicas that must acknowledge a write (W); from 1 to N.</param>
    /// <param name="readQuorum">The number of replicas that must answer a read (R); from 1 to N.</param>
    /// <exception cref="ArgumentOutOfRangeException">A number is outside its range.</exception>
    public QuorumSystem(int replicas, int writeQuorum, int readQuorum)
    {
        Replicas = Required.Within(replicas, 1, MaxReplicas);
        WriteQuorum = Required.Within(writeQuorum, 1, replicas);
        ReadQuorum = Required.Within(readQuorum, 1, replicas);
    }

    /// <summary>The number of replicas (N); from 1 to 1000.</summary>
    public int Replicas { get; }

    /// <summary>The number of replicas that must acknowledge a write (W); from 1 to N.</summary>
    public int WriteQuorum { get; }

    /// <summary>The number of replicas that must answer a read (R); from 1 to N.</summary>
    public int ReadQuorum { get; }

    /// <summary>The minimum number of replicas shared by any read and write quorum: max(0, W + R - N).</summary>
    public Explained<int> Overlap
    {
        get
        {
            var overlap = Math.Max(0, WriteQuorum + ReadQuorum - Replicas);
            return new(overlap,
            [
                new(
                    "The two quorums include W + R of the N replicas, so anything above N is overlap.",
                    $"max(0, W + R - N) = max(0, {WriteQuorum} + {ReadQuorum} - {Replicas}) = {overlap}"),
            ]);
        }
    }

    /// <summary>The number of replica crashes that writes can tolerate: N - W.</summary>
    public Explained<int> WriteCrashesTolerated => Spare("A write needs W live replicas.", "W", WriteQuorum);

    /// <summary>The number of replica crashes that reads can tolerate: N - R.</summary>
    public Explained<int> ReadCrashesTolerated => Spare("A read needs R live replicas.", "R", ReadQuorum);

    /// <summary>Whether any two write quorums overlap (2W &gt; N), so that some replica sees both writes.</summary>
    public Explained<bool> WriteQuorumsIntersect
    {
        get
        {
            var intersect = 2 * WriteQuorum > Replicas;
            var sign = intersect ? ">" : "<=";
            return new(intersect,
            [
                new(
                    "Two write sets must share a replica when together they are larger than N.",
                    $"2 * W = 2 * {WriteQuorum} = {2 * WriteQuorum} {sign} {Replicas} = N"),
            ]);
        }
    }

    /// <summary>The probability that a random read quorum includes none of the W replicas with the write.</summary>
    /// <remarks>
    /// P. Bailis et al., "Probabilistically Bounded Staleness for Practical Partial Quorums", VLDB 2012, section 3.1:
    /// every set of R replicas is equally likely, and the write has spread no further. A coordinator that asks all
    /// and takes the fastest answers does not choose like that.
    /// </remarks>
    public Explained<Fraction> MissProbability => Miss(Replicas, WriteQuorum, ReadQuorum);

    /// <summary>Estimates by simulation the probability that a random read quorum misses a write.</summary>
    /// <param name="trials">How many sets to draw; at least 1.</param>
    public Estimate SampleMissProbability(int trials, Xoshiro256 random)
    {
        // Only the choice of the read set matters, so the write set is drawn once.
        var draw = new SetDraw(Replicas, random);
        draw.Mark(WriteQuorum);
        return Draw.Share(trials, () => !draw.MeetsMarked(ReadQuorum));
    }

    /// <summary>Returns the probability that a random subset of replicas includes none that hold the write.</summary>
    internal static Explained<Fraction> Miss(int replicas, int holders, int asked)
    {
        var missing = Combinations.Count(replicas - holders, asked);
        var all = Combinations.Count(replicas, asked);
        var share = Fraction.Of(missing, all);
        return new(share,
        [
            new(
                $"Sets of {asked} among the {ProseNumber.Count(replicas - holders, "replica")} without the write.",
                $"C({replicas} - {holders}, {asked}) = {missing}"),
            new($"Sets of {asked} among all {replicas} that can be asked.", $"C({replicas}, {asked}) = {all}"),
            new("The share of sets that miss the write.", $"{missing} / {all} = {share}"),
        ]);
    }

    private Explained<int> Spare(string text, string letter, int quorum) =>
        new(Replicas - quorum, [new(text, $"N - {letter} = {Replicas} - {quorum} = {Replicas - quorum}")]);
}
