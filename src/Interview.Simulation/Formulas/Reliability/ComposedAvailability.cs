using Interview.Simulation.Kernel;

namespace Interview.Simulation.Formulas.Reliability;

/// <summary>Formulas for the availability of a system whose components fail independently.</summary>
internal static class ComposedAvailability
{
    /// <summary>The maximum number of components.</summary>
    public const int MaxParts = 1000;

    /// <summary>Returns the availability of a system that needs all of its components.</summary>
    /// <param name="each">The availability of each component, from 0 to 1.</param>
    /// <param name="parts">The number of components; from 0 to 1000. With 0, the availability is 1.</param>
    /// <exception cref="ArgumentOutOfRangeException">A number is outside its range.</exception>
    public static Explained<Fraction> Series(Fraction each, int parts)
    {
        Check(each, parts);
        var all = each.ToThe(parts);
        return new(all,
        [
            new("All of them must be up at the same time.",
                $"a^n = {Figure.Format(each)}^{parts} = {Digits(all)}"),
        ]);
    }

    /// <summary>Returns the availability of a system that needs any one of its components.</summary>
    /// <param name="each">The availability of each component, from 0 to 1.</param>
    /// <param name="parts">The number of components; from 0 to 1000. With 0, the availability is 0.</param>
    /// <exception cref="ArgumentOutOfRangeException">A number is outside its range.</exception>
    public static Explained<Fraction> Parallel(Fraction each, int parts)
    {
        Check(each, parts);
        var down = OneMinus(each).ToThe(parts);
        var up = OneMinus(down);
        return new(up,
        [
            new("All of them must be down at the same time.",
                $"1 - (1 - a)^n = 1 - (1 - {Figure.Format(each)})^{parts} = {Digits(up)}"),
        ]);
    }

    /// <summary>Estimates by simulation the probability that enough components are up.</summary>
    /// <param name="each">The availability of each component, from 0 to 1.</param>
    /// <param name="parts">The number of components; from 0 to 1000.</param>
    /// <param name="needed">How many must be up; from 0 to <paramref name="parts"/>.</param>
    /// <param name="trials">The number of trials; at least 1.</param>
    /// <exception cref="ArgumentOutOfRangeException">A number is outside its range.</exception>
    public static Estimate Sample(double each, int parts, int needed, int trials, Xoshiro256 random)
    {
        Required.Within(each, 0, 1);
        Required.Within(parts, 0, MaxParts);
        Required.Within(needed, 0, parts);
        return Draw.Share(trials, () => random.Hits(parts, each) >= needed);
    }

    internal static Fraction OneMinus(Fraction share) =>
        Fraction.Of(share.Denominator - share.Numerator, share.Denominator);

    private static string Digits(Fraction share) => Figure.Format(share.ToDouble(), 12);

    private static void Check(Fraction each, int parts)
    {
        if (each.Numerator.Sign < 0 || each.Numerator > each.Denominator)
        {
            throw new ArgumentOutOfRangeException(nameof(each), each, "Must be from 0 to 1.");
        }

        Required.Within(parts, 0, MaxParts);
    }
}
