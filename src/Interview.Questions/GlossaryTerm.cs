using System.Collections.Immutable;

namespace Interview.Questions;

/// <summary>A term of <c>glossary.yaml</c>.</summary>
/// <param name="Name">The term as it's written within a sentence.</param>
/// <param name="Says">What it means, in one or two sentences.</param>
/// <param name="Topic">The slug of the topic whose guide tells more.</param>
/// <param name="Also">Other forms of the term, such as its plural.</param>
public sealed record GlossaryTerm(string Name, string Says, string Topic, ImmutableArray<string> Also)
{
    /// <summary>The subjects and topics in which the word has this meaning. Empty if it always does.</summary>
    internal ImmutableArray<string> Only { get; init; } = [];

    internal bool AppliesTo(string topic) => Only.IsEmpty || Only.Any(scope => IsInScope(topic, scope));

    internal static bool IsInScope(string topic, string scope) =>
        topic == scope || topic.StartsWith($"{scope}/", StringComparison.Ordinal);
}
