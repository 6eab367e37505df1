using Interview.Simulation.Tests.Fixtures;

namespace Interview.Simulation.Tests.Formulas;

/// <summary>Compares a seeded sample with the exact value that it estimates.</summary>
internal static class Near
{
    /// <summary>Asserts that the mean is within four standard errors of the exact value.</summary>
    public static void Exact(double exact, MeanEstimate sample) =>
        Assert.Equal(exact, sample.Mean, (4 * sample.StandardError) + 1e-9);

    /// <summary>Asserts that the proportion is within four standard errors of the exact value.</summary>
    public static void Exact(double exact, Estimate sample) =>
        Assert.Equal(exact, sample.Share, (4 * Math.Sqrt(exact * (1 - exact) / sample.Trials)) + 1e-12);
}
