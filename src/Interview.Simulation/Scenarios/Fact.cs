using System.Collections.Immutable;

namespace Interview.Simulation.Scenarios;

/// <summary>A result that a scenario computed, with its derivation.</summary>
/// <param name="Definition">What was computed.</param>
/// <param name="Value">The result.</param>
/// <param name="Steps">The derivation, or empty if the value is obvious from the settings.</param>
/// <param name="Sampled">A seeded Monte Carlo estimate of the same value, or null if there is none.</param>
public sealed record Fact(
    FactDefinition Definition, FactValue Value, ImmutableArray<FormulaStep> Steps, Estimate? Sampled);
