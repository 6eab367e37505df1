namespace Interview.Simulation.Clocks;

/// <summary>A process of an event script.</summary>
/// <param name="Name">Its name, such as <c>P1</c>.</param>
/// <param name="Start">The initial hybrid clock; (0,0) by default.</param>
public sealed record ScriptProcess(string Name, HybridTime Start);
