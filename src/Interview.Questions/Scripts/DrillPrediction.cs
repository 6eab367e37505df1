using System.Collections.Immutable;

namespace Interview.Questions.Scripts;

/// <summary>A question about what a drill's run will show.</summary>
/// <param name="Ask">The question.</param>
/// <param name="Options">The possible answers, the right one first.</param>
/// <param name="Run">The scenario and settings that prove the answer.</param>
public sealed record DrillPrediction(string Ask, ImmutableArray<string> Options, string Run)
{
    /// <summary>The line of the right answer in the script.</summary>
    public int Line { get; init; }

    /// <summary>The formula whose value picks the right option, if the script has one.</summary>
    public string? Answer { get; init; }

    /// <summary>The template that replaces the scenario's own headline, if any.</summary>
    public string? Headline { get; init; }

    /// <summary>The reason for the answer in this setup, if the script gives one.</summary>
    public string? Why { get; init; }
}
