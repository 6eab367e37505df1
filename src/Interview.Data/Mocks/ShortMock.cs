using System.Collections.Immutable;
using System.Text.Json.Serialization;
using Interview.Mocks.Reports;
using Interview.Mocks.Sessions;

namespace Interview.Data.Mocks;

/// <summary>A learner's short mock on a topic. No page starts or continues one.</summary>
/// <remarks>It's parsed from stored JSON, as are its answers, so don't rename their members.</remarks>
/// <param name="Topic">The topic's slug.</param>
/// <param name="Number">How many interviews on the topic came before it.</param>
public sealed record ShortMock(string Topic, int Number)
{
    /// <summary>The answers, in order.</summary>
    public ImmutableArray<ShortMockAnswer> Answers { get; init; } = [];

    /// <summary>The drill, once its result has been shown.</summary>
    [JsonPropertyName("Curveball")]
    public SeenDrill? Drill { get; init; }

    /// <summary>The study day on which it ended.</summary>
    public DateOnly? FinishedOn { get; init; }

    /// <summary>When it was last answered.</summary>
    [JsonIgnore]
    public DateTimeOffset ChangedAt { get; init; }

    /// <summary>What was asked and answered, or null if the upgrade couldn't read that.</summary>
    [JsonIgnore]
    public FrozenReport? Report { get; init; }
}

/// <summary>An answer in a short mock.</summary>
/// <param name="Step">The step that it answers.</param>
/// <param name="Subject">Identifies the question that was asked.</param>
/// <param name="Text">What the learner said or chose.</param>
/// <param name="IsMissed">Whether it was wrong, or the learner rated it as a miss.</param>
public sealed record ShortMockAnswer(ShortMockStep Step, string Subject, string Text, bool IsMissed)
{
    /// <summary>When it was given. Older answers don't say.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public DateTimeOffset? At { get; init; }

    /// <summary>How long it took, or null if that's unknown or the learner took a break.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public TimeSpan? Took { get; init; }
}

/// <summary>The steps of a short mock, in order.</summary>
public enum ShortMockStep
{
    /// <summary>The opening question.</summary>
    Opening,

    /// <summary>The closed question. It precedes the model answer, which could give it away.</summary>
    Check,

    /// <summary>The comparison with a model answer.</summary>
    OpeningRating,

    /// <summary>A follow-up from the guide.</summary>
    FollowUp,

    /// <summary>The comparison with each level's answer.</summary>
    FollowUpRating,

    /// <summary>The drill's prediction.</summary>
    Prediction,

    /// <summary>The drill's fix.</summary>
    Fix,
}
