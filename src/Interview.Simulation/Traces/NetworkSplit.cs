namespace Interview.Simulation.Traces;

/// <summary>The data of a partition event.</summary>
/// <param name="Sides">The lanes on each side.</param>
public sealed record NetworkSplit(params int[][] Sides);
