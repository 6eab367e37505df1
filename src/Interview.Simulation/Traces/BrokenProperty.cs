namespace Interview.Simulation.Traces;

/// <summary>The data of a violation event that only names its property.</summary>
/// <param name="Text">The property's text, without a period.</param>
public sealed record BrokenProperty(string Text);
