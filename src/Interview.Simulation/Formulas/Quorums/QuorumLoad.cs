using Interview.Simulation.Kernel;

namespace Interview.Simulation.Formulas.Quorums;

/// <summary>Formulas for the load and availability of quorum systems.</summary>
/// <remarks>
/// M. Naor, A. Wool, "The Load, Capacity, and Availability of Quorum Systems", SIAM J. Comput. 27(2), 1998: the load is
/// the share of operations that the busiest replica takes part in, under the best way to choose quorums.
/// </remarks>
public static class QuorumLoad
{
    /// <summary>
    /// Returns the fraction of operations that each replica serves when quorums are chosen uniformly.
    /// </summary>
    /// <param name="system">The replica count (N) and the write and read quorum sizes (W and R).</param>
    /// <param name="readShare">The share of operations that are reads; from 0 to 1.</param>
    /// <exception cref="ArgumentOutOfRangeException"><paramref name="readShare"/> is outside its range.</exception>
    public static Explained<double> OfThreshold(QuorumSystem system, double readShare)
    {
        Required.Within(readShare, 0, 1);
        var asked = (readShare * system.ReadQuorum) + ((1 - readShare) * system.WriteQuorum);
        var load = asked / system.Replicas;
        return new(load,
        [
            new(
                "The replicas that an operation asks, on average.",
                $"{Figure.Format(readShare, 6)} * {system.ReadQuorum} + {Figure.Format(1 - readShare, 6)} "
                + $"* {system.WriteQuorum} = {Figure.Format(asked, 6)}"),
            new(
                "They spread evenly over N replicas.",
                $"{Figure.Format(asked, 6)} / {system.Replicas} = {Figure.Format(load, 6)}"),
        ]);
    }

    /// <summary>
    /// Returns the fraction of operations that each replica serves in a square grid, where a quorum is one row plus one
    /// column.
    /// </summary>
    /// <param name="side">The number of rows, and of columns; from 1 to 1000.</param>
    /// <exception cref="ArgumentOutOfRangeException"><paramref name="side"/> is outside its range.</exception>
    public static Explained<Fraction> OfGrid(int side)
    {
        Required.Within(side, 1, 1000);
        var load = Fraction.Of((2 * side) - 1, side * side);
        return new(load,
        [
            new(
                "A quorum has a row and a column, which share one replica.",
                $"(2 * {side} - 1) / {side}^2 = {load}"),
        ]);
    }

    /// <summary>Returns the probability that a quorum of replicas is up.</summary>
    /// <param name="replicas">The number of replicas (N); from 1 to 1000.</param>
    /// <param name="quorum">How many must be up; from 1 to N.</param>
    /// <param name="up">The chance that a replica is up, independently of the others; from 0 to 1.</param>
    /// <exception cref="ArgumentOutOfRangeException">A number is outside its range.</exception>
    public static Explained<double> Availability(int replicas, int quorum, double up)
    {
        Required.Within(replicas, 1, QuorumSystem.MostReplicas);
        Required.Within(quorum, 1, replicas);
        Required.Within(up, 0, 1);
        var chance = Binomial.AtLeast(replicas, quorum, up);
        return new(chance,
        [
            new(
                $"The sum over i = {quorum} to {replicas} live replicas.",
                $"sum of C({replicas}, i) * {Figure.Format(up, 6)}^i * {Figure.Format(1 - up, 6)}^({replicas} - i) "
                + $"= {Figure.Format(chance, 10)}"),
        ]);
    }

    /// <summary>Estimates by simulation the probability that a quorum of replicas is up.</summary>
    /// <param name="replicas">The number of replicas (N); from 1 to 1000.</param>
    /// <param name="quorum">How many must be up; from 1 to N.</param>
    /// <param name="up">The chance that a replica is up; from 0 to 1.</param>
    /// <param name="trials">The number of trials; at least 1.</param>
    /// <exception cref="ArgumentOutOfRangeException">A number is outside its range.</exception>
    public static Estimate SampleAvailability(int replicas, int quorum, double up, int trials, Xoshiro256 random)
    {
        Required.Within(replicas, 1, QuorumSystem.MostReplicas);
        Required.Within(quorum, 1, replicas);
        Required.Within(up, 0, 1);
        return Draw.Share(trials, () => random.Hits(replicas, up) >= quorum);
    }
}
