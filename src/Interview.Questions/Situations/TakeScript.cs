using System.Collections.Immutable;

namespace Interview.Questions.Situations;

/// <summary>One situation of Explain. A take stores a copy, so the member names are persisted.</summary>
/// <param name="Id">Identifies the situation within its topic.</param>
/// <param name="First">The situation, and the decision that it calls for.</param>
/// <param name="Points">What a strong answer on the topic says, for a situation without an answer of its own.</param>
/// <param name="Line">The sentence to take away.</param>
public sealed record TakeScript(string Id, DecisionPrompt First, ImmutableArray<string> Points, string Line)
{
    /// <summary>A whole strong answer to the situation's own question, if its author wrote one.</summary>
    public string? Answer { get; init; }

    /// <summary>What the interviewer asks after a decision that works. Without one, they ask why it works.</summary>
    public Pushback? Pushback { get; init; }

    /// <summary>Gets the ID of the situation that's written under a take's <c>harder</c>.</summary>
    public static string GetHarderId(string id) => $"{id}-harder";
}

/// <summary>One of the questions under a guide's "When they push back". The member names are persisted.</summary>
/// <param name="Answers">The answer of each level, as a description list.</param>
public sealed record Pushback(string Question, RichText Answers);
