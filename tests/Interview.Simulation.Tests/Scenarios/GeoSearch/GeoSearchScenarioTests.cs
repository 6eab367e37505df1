using System.Globalization;
using Interview.Simulation.Scenarios;
using Interview.Simulation.Traces;

namespace Interview.Simulation.Tests.Scenarios.GeoSearch;

public sealed class GeoSearchScenarioTests
{
    private const string Id = "geo-search";

    [Theory]
    [InlineData("", 26.44, 0.67, false)]
    [InlineData("search=neighbors", 0.0, 0.0, true)]
    [InlineData("search=rings", 0.0, 0.0, true)]
    [InlineData("drivers=1", 53.32, 36.79, false)]
    [InlineData("search=neighbors&drivers=1", 0.31, 0.01, true)]
    [InlineData("search=rings&drivers=1", 0.0, 0.0, true)]
    [InlineData("drivers=0.2", 83.54, 81.87, false)]
    [InlineData("search=neighbors&drivers=0.2", 20.74, 16.53, false)]
    [InlineData("search=rings&drivers=0.2", 0.0, 0.0, true)]
    [InlineData("cell=5000", 5.61, 0.0, false)]
    [InlineData("search=neighbors&drivers=0.2&cell=3000", 0.01, 0.0, true)]
    public void So_many_percent_of_the_searches_miss_the_nearest_driver_or_find_none(
        string query, double missed, double none, bool holds)
    {
        var run = Ran.Scenario(Id, query);

        Assert.Equal(missed, 100 * Exact(run.Value("missed")), 2);
        Assert.Equal(none, 100 * Exact(run.Value("none")), 2);
        Assert.Equal(holds, Assert.Single(run.Verdicts).Holds);
        Ran.Check(run);
    }

    [Theory]
    [InlineData("", "1", "5", "223.6")]
    [InlineData("search=neighbors", "9", "45", "223.6")]
    [InlineData("search=rings", "6.122", "30.61", "223.6")]
    [InlineData("drivers=1", "1", "1", "500")]
    [InlineData("search=neighbors&drivers=1", "9", "9", "500")]
    [InlineData("search=rings&drivers=1", "8.388", "8.388", "500")]
    [InlineData("drivers=0.2", "1", "0.2", "1118.03")]
    [InlineData("search=neighbors&drivers=0.2", "9", "1.8", "1118.03")]
    [InlineData("search=rings&drivers=0.2", "17.02", "3.404", "1118.03")]
    [InlineData("cell=5000", "1", "125", "223.6")]
    [InlineData("search=neighbors&drivers=0.2&cell=3000", "9", "16.2", "1118.03")]
    public void A_search_reads_so_many_cells_and_drivers(string query, string cells, string compared, string nearest)
    {
        Ran.Says(cells, Id, query, "cells");
        Ran.Says(compared, Id, query, "compared");
        Assert.Equal(nearest, Ran.Fact(Id, query, "nearest"));
    }

    /// <summary>Integrates, over rider and driver positions, the probability that the driver is the nearest.</summary>
    [Theory]
    [InlineData("drivers=5", 5.0, 0)]
    [InlineData("drivers=1", 1.0, 0)]
    [InlineData("drivers=1&search=neighbors", 1.0, 1)]
    [InlineData("drivers=0.2&search=neighbors", 0.2, 1)]
    public void A_search_misses_the_drivers_that_are_nearest_and_outside_its_cells(
        string query, double density, int ring)
    {
        const int Steps = 200;
        var places = Enumerable.Range(0, ((2 * ring) + 1) * Steps).Select(i => ((i + 0.5) / Steps) - ring).ToArray();
        var riders = Enumerable.Range(0, Steps).Select(i => (i + 0.5) / Steps);
        var axis = riders.Sum(rider => places.Sum(
            place => Math.Sqrt(density) * Math.Exp(-Math.PI * density * Math.Pow(place - rider, 2))));
        axis /= Steps * Steps;

        Assert.Equal(1 - (axis * axis), Exact(Ran.Value(Id, query, "missed")), 1e-4);
    }

    /// <summary>Integrates, over the rider's distance to the border, the probability that each ring is read.</summary>
    [Theory]
    [InlineData(5.0)]
    [InlineData(1.0)]
    [InlineData(0.2)]
    public void A_search_reads_the_next_ring_while_it_can_hold_a_closer_driver(double density)
    {
        const int Steps = 1000;
        const int MaxRings = 40;
        var cells = 1.0;
        for (var ring = 0; ring < MaxRings; ring++)
        {
            var goesOn = 0.0;
            for (var i = 0; i < Steps; i++)
            {
                var border = (i + 0.5) / Steps / 2;
                goesOn += 4 * (1 - (2 * border)) * Math.Exp(-Math.PI * density * Math.Pow(ring + border, 2));
            }

            cells += 8 * (ring + 1) * goesOn / Steps / 2;
        }

        var query = string.Create(
            CultureInfo.InvariantCulture, $"search=rings&drivers={density}");
        Assert.Equal(cells, Exact(Ran.Value(Id, query, "cells")), 1e-3);
    }

    [Fact]
    public void The_run_sends_a_driver_although_another_is_nearer()
    {
        var events = Ran.Scenario(Id).Trace.Events;

        Assert.Equal(6, events.Length);
        Assert.Contains("Driver A", events[4].Text, StringComparison.Ordinal);
        Assert.Equal(TraceEventKind.Violation, events[5].Kind);
        Assert.Equal(["B", "200"], Outline.Stated(events[5].Text).Take(2));
    }

    [Theory]
    [InlineData("search=neighbors", 9, "Driver B")]
    [InlineData("search=neighbors&drivers=0.2", 10, "Driver A")]
    [InlineData("search=rings", 9, "Driver B")]
    [InlineData("search=rings&drivers=0.2", 13, "Driver B")]
    [InlineData("drivers=0.2", 6, "No driver")]
    public void A_ring_is_read_in_four_events(string query, int events, string driver)
    {
        var told = Ran.Scenario(Id, query).Trace.Events;

        Assert.Equal(events, told.Length);
        Assert.Contains(driver, told.Single(other => other.Name == "stops searching").Text, StringComparison.Ordinal);
    }

    private static double Exact(FactValue value) => value switch
    {
        WholeValue whole => whole.Number,
        DecimalValue number => number.Number,
        _ => throw new InvalidOperationException($"{value.Text} is no number."),
    };
}
