using System.Collections.Immutable;

namespace Interview.Questions.Mocks;

/// <summary>The stages that a kind of mock interview has.</summary>
/// <param name="Kind">The kind, as files call it.</param>
/// <param name="Stages">The names of the stages in order, and how many minutes each takes.</param>
public sealed record MockPlan(string Kind, ImmutableArray<(string Name, int Minutes)> Stages)
{
    public const string Clarify = "Clarify";
    public const string Sizing = "Sizing";
    public const string HighLevelDesign = "High-level design";
    public const string Answer = "Answer";
    public const string DeepDive = "Deep dive";
    public const string FollowUps = "Follow-ups";
    public const string WhatIf = "What if";
    public const string Estimate = "Estimate";
    public const string Defend = "Defend";
    public const string Drills = "Drills";
    internal const string Diagram = "Diagram";
    internal const string Rubric = "Rubric";
    internal const string RedFlags = "Red flags";
    internal const string Sources = "Sources";

    /// <summary>The levels for which answers are written.</summary>
    internal static ImmutableArray<string> Levels { get; } = ["Mid-level", "Senior", "Staff"];

    /// <summary>The plan for a 45-minute system design interview.</summary>
    public static MockPlan Design { get; } = new(
        "design", [(Clarify, 5), (Sizing, 5), (HighLevelDesign, 12), (DeepDive, 15), (WhatIf, 8)]);

    /// <summary>The plan for a 25-minute round on one subject.</summary>
    internal static MockPlan Round { get; } = new(
        "round", [(Clarify, 3), (Answer, 10), (FollowUps, 6), (WhatIf, 6)]);

    /// <summary>The headings of a file in order.</summary>
    public ImmutableArray<string> Headings =>
        [.. Stages.Select(stage => stage.Name), Rubric, RedFlags, Sources];

    /// <summary>The name that pages show for a stage's heading.</summary>
    public static string GetTitle(string stage) => stage switch
    {
        Sizing => Estimate,
        HighLevelDesign => "Design",
        Answer => "Explain",
        DeepDive or FollowUps => Defend,
        WhatIf => Drills,
        _ => stage,
    };
}
