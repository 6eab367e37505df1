using System.Collections.Immutable;

namespace Interview.Questions.Runs;

/// <summary>A question's <c>run</c>, which decides its key and shows its answers.</summary>
/// <param name="Line">The line of <c>run:</c> in the file.</param>
/// <param name="Original">The system as the question describes it.</param>
/// <param name="Options">One for each option of a choice, or none.</param>
/// <param name="Slots">The question's words for the scenario's slots.</param>
public sealed record QuestionRun(
    int Line, OptionRun Original, ImmutableArray<OptionRun> Options, IReadOnlyDictionary<string, string> Slots)
{
    /// <summary>The formula for a numeric answer.</summary>
    public string? Answer { get; init; }

    /// <summary>The condition that a fix has to satisfy.</summary>
    public string? Goal { get; init; }

    /// <summary>
    /// For an answer that is a setting: -1 if the smallest value that reaches the goal is correct, 1 if the largest is,
    /// or null if the run doesn't say.
    /// </summary>
    public int? BetterStep { get; init; }

    /// <summary>Whether options have their own <c>run</c> blocks, instead of a list under <c>run</c>.</summary>
    public bool HasOptionBlocks { get; init; }

    /// <summary>Whether its own picture has the correct fix in it, instead of the system as described.</summary>
    public bool ShowsFix { get; init; }

    /// <summary>The question's replacements for words in a scenario's picture.</summary>
    public IReadOnlyDictionary<string, string> Names { get; init; } = ImmutableDictionary<string, string>.Empty;

    /// <summary>The setup whose start is shown before an answer. Its headline is plain text.</summary>
    public RunSetup? Situation { get; init; }

    /// <summary>What's drawn before an answer, if the author lists it step by step.</summary>
    public ImmutableArray<SituationStep> SituationSteps { get; init; } = [];

    /// <summary>Whether the original or any option is a script. The run has to be valid.</summary>
    public bool HasScript => Options.Append(Original).Any(option => option.HasScript);

    /// <summary>Whether it has a say in the answer, instead of only illustrating it. This runs nothing.</summary>
    public bool IsTiedToKey =>
        !Options.IsEmpty || (Answer ?? Goal ?? Original.Always ?? Original.Sometimes) is not null;

    public string? Headline => Original.Cases[0].Headline;

    /// <summary>Creates the run for an answer that changes the scenario's settings.</summary>
    public OptionRun CreateVariant(string link) => new([new ScenarioSetup(link) { Headline = Headline }])
    {
        Role = OptionRole.Fix,
        Always = Goal,
    };
}
