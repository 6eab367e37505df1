using Interview.Simulation.Kernel;

namespace Interview.Simulation.Formulas;

/// <summary>Draws from common distributions.</summary>
internal static class Draw
{
    /// <summary>Samples an exponential distribution.</summary>
    /// <param name="mean">The mean; more than 0.</param>
    public static double Exponential(this Xoshiro256 random, double mean) => -mean * Math.Log(1 - random.NextDouble());

    /// <summary>Samples a uniform distribution over a range.</summary>
    public static double Between(this Xoshiro256 random, double low, double high) =>
        low + ((high - low) * random.NextDouble());

    /// <summary>Returns true with the given probability.</summary>
    public static bool Happens(this Xoshiro256 random, double chance) => random.NextDouble() < chance;

    /// <summary>Samples the number of successes in independent trials with the same probability.</summary>
    public static int Hits(this Xoshiro256 random, int events, double chance)
    {
        var hits = 0;
        for (var i = 0; i < events; i++)
        {
            if (random.Happens(chance))
            {
                hits++;
            }
        }

        return hits;
    }

    /// <summary>Runs trials and estimates the fraction that return true.</summary>
    public static Estimate Share(int trials, Func<bool> trial)
    {
        Required.Within(trials, 1, int.MaxValue);
        var hits = 0;
        for (var i = 0; i < trials; i++)
        {
            if (trial())
            {
                hits++;
            }
        }

        return new Estimate(hits, trials);
    }
}
