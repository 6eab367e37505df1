using System.Globalization;
using Interview.Simulation.Kernel;

namespace Interview.Simulation.Formulas.Availability;

/// <summary>A group of nodes that works while more than half of them are up.</summary>
/// <remarks>
/// Assumes that nodes fail independently with equal probability. A shared rack, power supply, release, or network
/// lowers real availability.
/// </remarks>
public sealed record MajorityGroup
{
    /// <summary>The maximum supported number of nodes.</summary>
    internal const int MaxNodes = 99;

    /// <summary>Creates a group with the given number of voting nodes.</summary>
    /// <param name="nodes">The number of voting nodes; from 1 to 99.</param>
    /// <exception cref="ArgumentOutOfRangeException"><paramref name="nodes"/> is outside its range.</exception>
    public MajorityGroup(int nodes)
    {
        Nodes = Required.Within(nodes, 1, MaxNodes);
    }

    /// <summary>The number of voting nodes; from 1 to 99.</summary>
    public int Nodes { get; }

    /// <summary>The smallest number of nodes that is more than half.</summary>
    public Explained<int> Majority
    {
        get
        {
            var majority = (Nodes / 2) + 1;
            return new(majority,
            [
                new(
                    "The smallest group size at which any two groups overlap.",
                    $"floor(N / 2) + 1 = floor({Nodes} / 2) + 1 = {majority}"),
            ]);
        }
    }

    /// <summary>The number of nodes that can fail while a majority remains.</summary>
    public Explained<int> CrashesTolerated
    {
        get
        {
            var majority = Majority;
            var spare = Nodes - majority.Value;
            return new(spare,
            [
                .. majority.Steps,
                new(
                    "The nodes that can fail while a majority stays up.",
                    $"N - majority = {Nodes} - {majority.Value} = {spare}"),
            ]);
        }
    }

    /// <summary>Returns the probability that a majority of nodes is up.</summary>
    /// <param name="node">The chance, from 0 to 1, that one node is up.</param>
    /// <exception cref="ArgumentOutOfRangeException"><paramref name="node"/> is outside 0 to 1.</exception>
    /// <remarks>The upper tail of the binomial distribution.</remarks>
    internal Explained<double> Availability(double node)
    {
        var chance = Required.Within(node, 0, 1);
        var majority = Majority;
        var sum = 0.0;
        List<FormulaStep> steps = [.. majority.Steps];
        for (var up = majority.Value; up <= Nodes; up++)
        {
            var ways = Combinations.Count(Nodes, up);
            var term = (double)ways * Math.Pow(chance, up) * Math.Pow(1 - chance, Nodes - up);
            var failure = 1 - chance.ToRoundedDecimal();
            sum += term;
            steps.Add(new FormulaStep(
                $"The chance that exactly {up} of {Nodes} {(up == 1 ? "is" : "are")} up.",
                string.Create(
                    CultureInfo.InvariantCulture,
                    $"C({Nodes}, {up}) * {chance}^{up} * {failure}^{Nodes - up} = {term:0.0000000000}")));
        }

        steps.Add(new FormulaStep(
            "The sum of these.", string.Create(CultureInfo.InvariantCulture, $"{sum:0.0000000000}")));

        // Rounding errors can add up to slightly more than 1.
        return new(Math.Min(sum, 1), [.. steps]);
    }

    /// <summary>Estimates by simulation the probability that a majority of nodes is up.</summary>
    /// <param name="node">The chance, from 0 to 1, that one node is up.</param>
    /// <param name="trials">The number of trials; at least 1.</param>
    /// <exception cref="ArgumentOutOfRangeException">A number is outside its range.</exception>
    internal Estimate SampleAvailability(double node, int trials, Xoshiro256 random)
    {
        var chance = Required.Within(node, 0, 1);
        var majority = Majority.Value;
        return Draw.Share(trials, () => random.Hits(Nodes, chance) >= majority);
    }
}
