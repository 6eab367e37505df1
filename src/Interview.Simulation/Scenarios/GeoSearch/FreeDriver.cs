namespace Interview.Simulation.Scenarios.GeoSearch;

/// <summary>A driver in the run that the scenario <c>geo-search</c> shows.</summary>
/// <param name="Tenths">The distance to the rider, in tenths of a cell's width.</param>
/// <param name="Ring">The ring with the driver's cell; 0 is the rider's own cell.</param>
public sealed record FreeDriver(string Name, int Tenths, int Ring);
