using Interview.Simulation.Scenarios;
using Interview.Simulation.Scenarios.Stampede;
using Interview.Simulation.Traces;

namespace Interview.Simulation.Tests.Scenarios.Stampede;

public sealed class StampedeCurveTests
{
    // 1000 requests a second for 200 ms; the one at the expiry is the first, and at 100 ms comes the 101st.
    [Fact]
    public void Without_a_policy_every_request_of_the_computation_computes_too()
    {
        var curve = Of("");

        Assert.Equal(200, curve.Unprotected[^1]);
        Assert.Equal(1, curve.Unprotected[curve.Seconds.IndexOf(0)]);
        Assert.Equal(101, curve.Unprotected[curve.Seconds.IndexOf(.1)]);
        Assert.Equal(1, curve.OneAtATime[^1]);
        Assert.Equal((0, 0), (curve.Unprotected[0], curve.OneAtATime[0]));
    }

    [Theory]
    [InlineData(1)]
    [InlineData(2)]
    [InlineData(3)]
    public void Early_refresh_is_that_of_the_run_that_the_scenario_tells(ulong seed)
    {
        var scenario = ScenarioCatalog.Find("stampede")!;
        var settings = Settings.Read(scenario, "policy=xfetch").Settings;

        var curve = StampedeCurve.Of(settings, seed);

        Assert.Contains(
            scenario.Run(settings, seed).Trace.Events,
            told => told.Kind == TraceEventKind.Violation
                && Outline.Stated(told.Text).SequenceEqual([$"{curve.Early[^1]}"]));
    }

    [Theory]
    [InlineData("rate=1&recompute=10")]
    [InlineData("rate=10000&recompute=5000&beta=4")]
    [InlineData("ttl=1&recompute=5000&beta=0.25")]
    public void No_count_ever_falls(string query)
    {
        var curve = Of(query);

        Assert.Equal(curve.Unprotected.Order(), curve.Unprotected);
        Assert.Equal(curve.OneAtATime.Order(), curve.OneAtATime);
        Assert.Equal(curve.Early.Order(), curve.Early);
    }

    [Theory]
    [InlineData("rate=10000&recompute=5000&beta=4")]
    [InlineData("rate=10000&recompute=5000&beta=0.25")]
    public void A_curve_has_some_hundred_places_whatever_the_rate(string query) =>
        Assert.InRange(Of(query).Seconds.Length, 20, 300);

    private static StampedeCurve Of(string query) =>
        StampedeCurve.Of(Settings.Read(ScenarioCatalog.Find("stampede")!, query).Settings, 1);
}
