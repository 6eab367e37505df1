using System.Collections.Immutable;

namespace Interview.Questions.Mocks;

/// <summary>A mock interview with its answers, from <c>mocks/&lt;slug&gt;.md</c>.</summary>
/// <param name="Slug">The file name without its extension.</param>
/// <param name="Title">The system to design, or the thing to explain.</param>
/// <param name="Summary">One sentence for lists.</param>
/// <param name="Also">What else people call it, for search; may be empty.</param>
/// <param name="Rank">The one-based position in lists, or null to sort after ranked interviews.</param>
/// <param name="IsDesign">Whether a whole system is designed; otherwise the candidate explains one thing.</param>
/// <param name="Topics">The slugs of the topics that it is about, at least one.</param>
/// <param name="Opening">What the interviewer says first.</param>
/// <param name="Stages">The stages in order.</param>
/// <param name="RedFlags">What a candidate should not do or say.</param>
/// <param name="Sources">Where the facts come from.</param>
public sealed record MockInterview(
    string Slug,
    string Title,
    string Summary,
    ImmutableArray<string> Also,
    int? Rank,
    bool IsDesign,
    ImmutableArray<string> Topics,
    RichText Opening,
    ImmutableArray<MockStage> Stages,
    RichText RedFlags,
    RichText Sources)
{
    /// <summary>The diagram from the file, or else one derived from its flows and sequences.</summary>
    public MockDiagram Diagram { get; init; } = DerivedDiagram.Build(Stages);

    /// <summary>The 30-second answer that opens the worked design; may be empty.</summary>
    public string ShortAnswer { get; init; } = "";

    /// <summary>The load that designs run against, or null if this interview doesn't offer a run.</summary>
    public MockWorkload? Workload { get; init; }

    /// <summary>The total duration of all stages, in minutes.</summary>
    public int Minutes => Stages.Sum(stage => stage.Minutes);

    /// <summary>Determines whether any drill runs the given scenario.</summary>
    /// <param name="scenario">The scenario's id.</param>
    public bool Runs(string scenario) =>
        Stages.SelectMany(stage => stage.Prompts).Any(prompt => prompt.Run?.Split('?')[0] == scenario);
}

/// <summary>A stage of a mock interview.</summary>
/// <param name="Name">Its name, such as "Deep dive".</param>
/// <param name="Minutes">How long it takes.</param>
/// <param name="Text">A worked answer; empty if the prompts hold it.</param>
/// <param name="Prompts">What is asked in it, each with its answer; may be empty.</param>
/// <param name="Rubric">What a good candidate does, a sentence each.</param>
public sealed record MockStage(
    string Name,
    int Minutes,
    ImmutableArray<DocumentPart> Text,
    ImmutableArray<MockPrompt> Prompts,
    ImmutableArray<RichText> Rubric)
{
    /// <summary>The name that pages show. Files, URLs, and downloads use <see cref="Name"/>.</summary>
    public string Title => MockPlan.GetTitle(Name);
}

/// <summary>A question from the candidate in the first stage, or from the interviewer in later ones.</summary>
/// <param name="Question">The question.</param>
/// <param name="Answer">The answer, or what the run of a drill shows; null if only the levels have answers.</param>
/// <param name="Levels">What engineers of each level answer; may be empty.</param>
/// <param name="Run">What a drill runs, such as <c>hot-key?k=10</c>; null if there's no run.</param>
/// <param name="More">The text after the answer, such as a drill's fix; null if there's none.</param>
public sealed record MockPrompt(
    string Question, RichText? Answer, ImmutableArray<LevelAnswer> Levels, string? Run, RichText? More);

/// <summary>A typical answer for one seniority level.</summary>
/// <param name="Level">The level, such as "Senior".</param>
/// <param name="Answer">What they say or do.</param>
public sealed record LevelAnswer(string Level, RichText Answer);
