using System.Collections.Immutable;

namespace Interview.Mocks.Verdicts;

/// <summary>The stored summary of a solo round, so that the history and the coach don't have to regrade it.</summary>
/// <param name="Headline">An earlier release's hiring decision, if any.</param>
/// <param name="Points">How many points were earned.</param>
/// <param name="OutOf">The maximum number of points.</param>
/// <param name="Next">What to do next.</param>
/// <param name="IsPlanned">Whether the next steps are added to the study plan.</param>
internal sealed record RoundResult(
    string Headline, double Points, int OutOf, ImmutableArray<RoundNextStep> Next, bool IsPlanned)
{
    /// <summary>Whether it's an assistant's round from data format 6, which has no points.</summary>
    public bool IsAssistantLed { get; init; }

    /// <summary>Whether only the drills were taken, which doesn't complete a plan's mock.</summary>
    public bool IsDrillsOnly { get; init; }

    /// <summary>Whether the points are first tries. Up to data format 6, they included the candidate's marks.</summary>
    public bool IsFirstTries { get; init; }

    /// <summary>Whether another round had shown some of its answers, before it or while it ran.</summary>
    public bool IsRetake { get; init; }

    /// <summary>How many of the first tries were missed. Null up to data format 7.</summary>
    public int? Missed { get; init; }

    /// <summary>What has to be said beside the score, such as ", drills only". Usually empty.</summary>
    public string Qualifier => (IsDrillsOnly ? ", drills only" : "") + (IsRetake ? ", retake" : "");

    public string ScoreText => FormattableString.Invariant($"{Points} of {OutOf}{Qualifier}");
}

/// <summary>A recommended study task after a round.</summary>
/// <param name="Kind">The type of task.</param>
/// <param name="Subject">The slug of the topic, or the id of the stage as a question.</param>
/// <param name="Why">The gap that it addresses, as a clause such as "I didn't hear a traffic estimate".</param>
public sealed record RoundNextStep(RoundNextStepKind Kind, string Subject, string Why);

/// <summary>The kinds of next steps after a round. The member names are persisted.</summary>
public enum RoundNextStepKind
{
    /// <summary>Read the guide of a topic.</summary>
    Read,

    /// <summary>Read the next level's deep dive answers, and practice them aloud.</summary>
    Deepen,

    /// <summary>Practice a stage aloud again.</summary>
    Say,
}
