using System.Collections.Immutable;

namespace Interview.Mocks.Verdicts;

/// <summary>What the history and the coach know of a round alone, so that they needn't go through it again.</summary>
/// <param name="Headline">The verdict; empty where the round was too short for one.</param>
/// <param name="Points">How many points were earned.</param>
/// <param name="OutOf">How many could be.</param>
/// <param name="Next">What to do next.</param>
/// <param name="IsPlanned">Whether that goes on the coach's list.</param>
internal sealed record RoundResult(
    string Headline, double Points, int OutOf, ImmutableArray<RoundNextStep> Next, bool IsPlanned);

/// <summary>Something to do after a round.</summary>
/// <param name="Kind">What sort of thing.</param>
/// <param name="Subject">The slug of the topic, or the id of the stage as a question.</param>
/// <param name="Why">What it makes up for, as a clause, such as "I didn't hear a traffic estimate".</param>
public sealed record RoundNextStep(RoundNextStepKind Kind, string Subject, string Why);

/// <summary>The kinds of next steps after a round. The member names are persisted.</summary>
public enum RoundNextStepKind
{
    /// <summary>Read the guide of a topic.</summary>
    Read,

    /// <summary>Read the next level's answers to the deep dives, and say them.</summary>
    Deepen,

    /// <summary>Say a stage once more.</summary>
    Say,
}
