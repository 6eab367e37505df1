using System.Collections.Immutable;

namespace Interview.Questions.Scripts;

/// <summary>The meaning of a candidate's clarifying question, regardless of its wording.</summary>
/// <param name="Id">Its name in the files, such as <c>latency</c>.</param>
/// <param name="Means">The label used in "Do you mean …?".</param>
/// <param name="Says">The answer.</param>
/// <param name="IsFact">Whether the answer is specific to the mock. Others leave the decision to the candidate.</param>
public sealed record Intent(string Id, string Means, string Says, bool IsFact)
{
    /// <summary>Its heading in the list of requirements, if its ID doesn't make a good one.</summary>
    public string? Name { get; init; }

    /// <summary>The index of the mock's matching clarifying question, or null if there is none.</summary>
    public int? Prompt { get; init; }

    /// <summary>Example phrasings of the question.</summary>
    public ImmutableArray<string> Asked { get; init; } = [];

    /// <summary>The key phrases that indicate this intent.</summary>
    public ImmutableArray<string> Words { get; init; } = [];

    /// <summary>The words that make this intent less likely.</summary>
    public ImmutableArray<string> Against { get; init; } = [];
}

/// <summary>The intents recognized in a candidate's message.</summary>
/// <param name="Answers">The confidently matched intents, in message order.</param>
/// <param name="Offers">The possible intents of an ambiguous part, likeliest first.</param>
/// <param name="Questions">How many questions it has.</param>
public sealed record Understanding(ImmutableArray<Intent> Answers, ImmutableArray<Intent> Offers, int Questions);
