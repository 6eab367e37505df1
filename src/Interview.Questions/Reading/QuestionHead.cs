using System.Collections.Immutable;
using Interview.Questions.Ideas;
using Interview.Questions.Pictures;
using Interview.Questions.Runs;

namespace Interview.Questions.Reading;

/// <summary>The fields common to all question kinds.</summary>
public sealed record QuestionHead(
    string Id,
    string Title,
    string Topic,
    int Level,
    ImmutableArray<string> Tags,
    ImmutableArray<Citation> Sources,
    string? Scenario,
    Check? Check,
    RichText Prompt,
    RichText Explanation,
    RichText? CommonAnswer,
    string Source,
    string ContentHash)
{
    public ImmutableArray<RichText> Hints { get; init; } = [];

    public bool IsBackground { get; init; }

    public bool IsRetired { get; init; }

    public QuestionRun? Run { get; init; }

    public GuideDrawing? Drawing { get; init; }

    public IdeaKeys IdeaKeys { get; init; } = IdeaKeys.None;

    public double? Points { get; init; }

    public int? SuggestedMinutes { get; init; }

    public string? TeamTopic { get; init; }

    public ImmutableArray<RichText> FollowUps { get; init; } = [];

    public ImmutableArray<RichText> RedFlags { get; init; } = [];

    public bool KeepsOrder { get; init; }
}
