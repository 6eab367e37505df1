using System.Collections.Immutable;
using Interview.Simulation.Scenarios;

namespace Interview.Questions.Claims;

/// <summary>A claim that candidates make about their design, from <c>claims.yaml</c>.</summary>
/// <param name="Id">Its key there, such as <c>quorum</c>.</param>
/// <param name="Title">What it is about, in a few words.</param>
/// <param name="Says">The claim, as a sentence.</param>
/// <param name="Scenario">The scenario whose runs can break it.</param>
/// <param name="Claimed">The settings that the candidate specifies, in display order.</param>
/// <param name="Varied">The other settings, which the counterexample search varies.</param>
/// <param name="Invariant">The invariant that must hold, or null for all of the scenario's invariants.</param>
/// <param name="Asks">How the interviewer opens the follow-up; null if the run speaks for itself.</param>
/// <param name="Holds">An example of a design with which the claim holds.</param>
/// <param name="Breaks">An example of a design with which a run breaks it.</param>
public sealed record Claim(
    string Id,
    string Title,
    string Says,
    IScenario Scenario,
    ImmutableArray<Parameter> Claimed,
    ImmutableArray<VariedSetting> Varied,
    Invariant? Invariant,
    string? Asks,
    Settings Holds,
    Settings Breaks)
{
    /// <summary>The maximum number of runs to search for one design.</summary>
    public const int MaxRuns = 500;

    /// <summary>The claim's one-based line in <c>claims.yaml</c>.</summary>
    internal int Line { get; init; }
}

/// <summary>A scenario setting that the counterexample search varies.</summary>
/// <param name="Name">The setting's name in URLs.</param>
/// <param name="Values">The values to try, the mildest first.</param>
public sealed record VariedSetting(string Name, ImmutableArray<string> Values);
