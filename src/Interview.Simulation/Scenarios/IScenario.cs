using System.Collections.Immutable;

namespace Interview.Simulation.Scenarios;

/// <summary>
/// A configurable simulation with computed results and invariants. One declaration drives the scenario page, generated
/// questions, and the question bank's <c>check:</c> lines.
/// </summary>
/// <remarks>
/// A scenario is a folder below <c>Scenarios</c> with a public parameterless implementation of this interface;
/// <see cref="ScenarioCatalog"/> finds it. A run is a pure function of the settings and the seed.
/// </remarks>
public interface IScenario
{
    /// <summary>The stable slug used in URLs and question files, such as <c>quorum</c>.</summary>
    string Id { get; }

    /// <summary>
    /// The version of the rules, incremented when the same settings and seed give a different result.
    /// </summary>
    int Version { get; }

    /// <summary>The name that a learner sees.</summary>
    string Title { get; }

    /// <summary>The configurable parameters, in display order.</summary>
    ImmutableArray<Parameter> Parameters { get; }

    /// <summary>The properties that should hold in every run.</summary>
    ImmutableArray<Invariant> Invariants { get; }

    /// <summary>The changes that make the invariants hold, each with an explanation.</summary>
    ImmutableArray<Fix> Fixes { get; }

    /// <summary>The named results that <see cref="Run"/> computes, in display order.</summary>
    ImmutableArray<FactDefinition> Facts { get; }

    /// <summary>The questions to ask before a run. Each is answered by one of the <see cref="Facts"/>.</summary>
    ImmutableArray<Prediction> Predictions { get; }

    /// <summary>Computes all facts, checks all invariants, and traces one run: a failing run, if any exists.</summary>
    /// <param name="settings">The values of this scenario's parameters.</param>
    /// <param name="seed">The seed for all random choices.</param>
    ScenarioRun Run(Settings settings, ulong seed);
}
