using FsCheck;
using FsCheck.Fluent;
using Interview.Simulation.Formulas.RateLimiting;

namespace Interview.Simulation.Tests.Formulas.RateLimiting;

public sealed class RateLimiterTests
{
    public static TheoryData<string> Kinds => ["token bucket", "fixed window", "sliding log"];

    [Theory, MemberData(nameof(Kinds))]
    public void Asking_again_at_the_time_named_passes_and_one_millisecond_before_it_does_not(string kind)
    {
        Prop.ForAll(Questions(), questions =>
        {
            var limiter = Limiter(kind);
            foreach (var (at, requests) in questions)
            {
                var answer = limiter.Ask(at, requests);
                limiter = answer.Next;
                var asExpected = answer.RetryAfterMs switch
                {
                    null => requests > 5 && !answer.Passes,
                    0 => answer.Passes && (answer.Remaining < 1 || limiter.Ask(at, answer.Remaining).Passes)
                        && !limiter.Ask(at, answer.Remaining + 1).Passes,
                    { } later => limiter.Ask(at + later, requests).Passes
                        && !limiter.Ask(at + later - 1, requests).Passes,
                };
                if (!asExpected)
                {
                    return false;
                }
            }

            return true;
        }).QuickCheckThrowOnFailure();
    }

    [Theory]
    [InlineData("token bucket", 1, 5)]
    [InlineData("token bucket", 7, 6)]
    [InlineData("token bucket", 35, 10)]
    [InlineData("fixed window", 1, 5)]
    [InlineData("fixed window", 2, 10)]
    [InlineData("fixed window", 35, 10)]
    [InlineData("fixed window", 37, 15)]
    [InlineData("sliding log", 35, 5)]
    [InlineData("sliding log", 36, 10)]
    public void A_client_that_always_asks_gets_the_bound_of_a_stretch_and_never_more(string kind, int spanMs, int bound)
    {
        // The client idles and then sends a request every millisecond. Try every start time.
        var most = 0;
        for (var start = 0; start < 100; start++)
        {
            var limiter = Limiter(kind);
            var passed = new List<int>();
            for (var at = start; at < start + 200; at++)
            {
                for (var answer = limiter.Ask(at); answer.Passes; answer = limiter.Ask(at))
                {
                    passed.Add(at);
                    limiter = answer.Next;
                }
            }

            // A token bucket's interval includes its end, so it spans one more millisecond.
            var length = string.Equals(kind, "token bucket", StringComparison.Ordinal) ? spanMs + 1 : spanMs;
            most = Math.Max(most, passed.Max(from => passed.Count(at => at >= from && at < from + length)));
        }

        Assert.Equal(bound, most);
        Assert.Equal(bound, Limiter(kind) switch
        {
            TokenBucket bucket => bucket.MostIn(spanMs).Value,
            FixedWindow window => window.MostIn(spanMs).Value,
            SlidingLog log => log.MostIn(spanMs).Value,
            _ => -1,
        });
    }

    [Theory]
    [InlineData(100, 100, 2, 103)]
    [InlineData(600, 20, 1, 30)]
    [InlineData(600, 20, 60, 620)]
    public void A_bucket_admits_its_burst_and_what_flows_in(int perMinute, int burst, int seconds, int most) =>
        Assert.Equal(most, new TokenBucket(perMinute, 60_000, burst).MostIn(seconds * 1000).Value);

    [Fact]
    public void A_number_outside_its_range_is_refused()
    {
        Assert.Throws<ArgumentOutOfRangeException>(() => new TokenBucket(0, 1, 1));
        Assert.Throws<ArgumentOutOfRangeException>(() => new FixedWindow(1, 0));
        Assert.Throws<ArgumentOutOfRangeException>(() => new SlidingLog(0, 1));
        Assert.Throws<ArgumentOutOfRangeException>(() => new FixedWindow(1, 1).Ask(-1));
    }

    private static IRateLimiter Limiter(string kind) => kind switch
    {
        "token bucket" => new TokenBucket(1, 7, 5),
        "fixed window" => new FixedWindow(5, 35),
        _ => new SlidingLog(5, 35),
    };

    /// <summary>Generates up to 30 calls, 0 to 20 ms apart, each for 0 to 7 requests.</summary>
    private static Arbitrary<(long At, int Requests)[]> Questions() =>
        Gen.Choose(0, 20).Zip(Gen.Choose(0, 7)).ListOf(30)
            .Select(steps =>
            {
                var at = 0L;
                return steps.Select(step => (at += step.Item1, step.Item2)).ToArray();
            })
            .ToArbitrary();
}
