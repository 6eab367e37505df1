namespace Interview.Architecture.Tests;

/// <summary>Shortens a long sweep to a fixed sample, unless FULL_SWEEPS is 1, as it is in tests/run.</summary>
internal static class Sweep
{
    private const int SampleInterval = 10;

    private static int Interval
    {
        get
        {
            // CI selects the full sweeps by this trait. Theory data is read before there's a test to check.
            if (TestContext.Current.Test is { } test)
            {
                Assert.Contains("Sampled", test.Traits.GetValueOrDefault("Category", []));
            }

            return Environment.GetEnvironmentVariable("FULL_SWEEPS") == "1" ? 1 : SampleInterval;
        }
    }

    /// <summary>Returns every tenth item, starting with the first, or all of them in a full sweep.</summary>
    public static IEnumerable<T> Sample<T>(IEnumerable<T> items) => items.Chunk(Interval).Select(chunk => chunk[0]);

    /// <summary>Returns a tenth of a number of random cases, rounded up, or the whole number in a full sweep.</summary>
    public static int Count(int cases) => (int)Math.Ceiling((double)cases / Interval);
}
