using System.Collections.Immutable;
using Interview.Questions.Reading;

namespace Interview.Questions.Runs;

/// <summary>What runs for one possible answer, and what has to come out if that answer is correct.</summary>
/// <param name="cases">What to run. Empty if the answer can't be run.</param>
public sealed class OptionRun(ImmutableArray<RunSetup> cases)
{
    private bool? _hasScript;

    public ImmutableArray<RunSetup> Cases => cases;

    public string Label { get; init; } = "";

    /// <summary>The line of its entry in the question's file, or null if it has none.</summary>
    public int? Line { get; init; }

    public OptionRole Role { get; init; }

    /// <summary>The condition that every result has to satisfy.</summary>
    public string? Always { get; init; }

    /// <summary>The condition that at least one result has to satisfy.</summary>
    public string? Sometimes { get; init; }

    /// <summary>Whether the run gives the answer away, so that no further try can follow it.</summary>
    public bool Waits { get; init; }

    /// <summary>What the option's own <c>with</c> sets.</summary>
    public ImmutableArray<YamlEntry> Changes { get; init; } = [];

    /// <summary>For a wrong prediction, the same claim about other settings, with which it's true.</summary>
    public OptionRun? WhatIf { get; init; }

    /// <summary>Whether any case is a script. It parses the programs on first use.</summary>
    public bool HasScript => _hasScript ??= cases.Any(setup => setup.IsScript);

    /// <summary>Runs it on first use, and throws a <see cref="FormatException"/> if that fails.</summary>
    public OptionVerdict Verdict => field ??= Evaluate();

    /// <summary>Names the option in a message for its author.</summary>
    /// <param name="index">Its position in the file, from 0.</param>
    internal string Describe(int index) => Label.Length == 0 ? $"option {index + 1}" : $"option {index + 1} ({Label})";

    private OptionVerdict Evaluate()
    {
        var results = cases.SelectMany(setup => setup.Run()).ToList();
        var counterexample = Always is null ? null : results.Find(result => !result.Satisfies(Always));
        var example = Sometimes is null ? results[0] : results.Find(result => result.Satisfies(Sometimes));
        var isConfirmed = counterexample is null && example is not null;
        return new OptionVerdict(isConfirmed, Evidence: counterexample ?? example ?? results[0]);
    }
}

/// <summary>Whether the run confirms an answer, and the result that shows it best.</summary>
public sealed record OptionVerdict(bool IsConfirmed, RunResult Evidence);

public enum OptionRole
{
    /// <summary>It says what will happen.</summary>
    Prediction,

    /// <summary>It changes the system in order to reach the question's goal.</summary>
    Fix,

    /// <summary>It proposes a cause for the question's symptom.</summary>
    Explanation,
}
