using System.Collections.Immutable;

namespace Interview.Simulation.Scenarios.GeoSearch;

/// <summary>
/// A scenario that shows how often a grid search misses the nearest driver, and what an exact search costs.
/// </summary>
internal sealed class GeoSearchScenario : IScenario
{
    internal const string Search = "search";
    internal const string Drivers = "drivers";
    internal const string Cell = "cell";

    internal const string OwnCell = "own-cell";
    internal const string Neighbors = "neighbors";
    internal const string Rings = "rings";

    internal const string Missed = "missed";
    internal const string Cells = "cells";
    internal const string Compared = "compared";
    internal const string None = "none";
    internal const string Nearest = "nearest";

    internal const string NearestIsFound = "nearest-is-found";

    /// <inheritdoc/>
    public string Id => "geo-search";

    /// <inheritdoc/>
    public int Version => 1;

    /// <inheritdoc/>
    public string Title => "Is that really the nearest driver?";

    /// <inheritdoc/>
    public ImmutableArray<Parameter> Parameters { get; } =
    [
        new OneOf(
            Search, "Search",
            "Which cells are read: the rider's own, the eight around it as well, or ring after ring as needed.",
            [OwnCell, Neighbors, Rings]),
        new DecimalNumber(
            Drivers, "Drivers", "Free drivers per square kilometer, on average.", "drivers/km²", 0.1m, 100, 5),
        new WholeNumber(Cell, "Cell", "The width of a cell.", "meters", 100, 5000, 1000),
    ];

    /// <inheritdoc/>
    public ImmutableArray<Invariant> Invariants { get; } =
        [new(NearestIsFound, "At least 99% of searches find the nearest driver.")];

    /// <inheritdoc/>
    public ImmutableArray<Fix> Fixes { get; } =
    [
        new(
            "Read the neighbors, too",
            "Everything within a cell's width is covered, wherever the rider is. It takes nine reads, with nine times "
            + "the drivers to compare.",
            "search=neighbors"),
        new(
            "Read ring by ring",
            "It stops only when no closer driver is possible, so it fits downtown and suburbs. The rings are read one "
            + "after another, which adds latency.",
            "search=rings"),
        new(
            "Use larger cells for fewer drivers",
            "Nine cells cover more ground. But no single width fits both day and night.",
            "cell=3000",
            "search=neighbors&drivers=0.2"),
    ];

    /// <inheritdoc/>
    public ImmutableArray<FactDefinition> Facts { get; } =
    [
        new(Missed, "Missed", "The share of searches that don't find the nearest driver.", ""),
        new(Cells, "Cells", "Cells that a search reads, on average.", "cells"),
        new(Compared, "Compared", "Drivers that a search reads, on average.", "drivers"),
        new(None, "No driver", "The share of searches that find no driver at all.", ""),
        new(Nearest, "Nearest driver", "The distance to the nearest driver, on average.", "meters"),
    ];

    /// <inheritdoc/>
    public ImmutableArray<Prediction> Predictions { get; } =
    [
        new("What share of searches misses the nearest driver?", Missed, []),
        new("How many cells does a search read, on average?", Cells, []),
    ];

    /// <inheritdoc/>
    public ScenarioRun Run(Settings settings, ulong seed)
    {
        var model = new GeoSearchModel(settings);
        var run = new RunBuilder(this, settings, seed);
        GeoSearchFacts.AddFacts(run, model);
        return run.Build(GeoSearchTrace.Build(model));
    }
}
