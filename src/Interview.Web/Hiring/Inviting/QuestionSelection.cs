using System.Collections.Immutable;
using Interview.Data.Hiring.Sets;
using Interview.Questions;

namespace Interview.Web.Hiring.Inviting;

/// <summary>The template or question set that's selected for a new assessment.</summary>
/// <param name="Value">The template's slug, or the set's ID.</param>
/// <param name="Draft">The set's title and definition.</param>
/// <param name="Questions">The questions that a candidate may get.</param>
public sealed record QuestionSelection(string Value, SetDraft Draft, ImmutableArray<Question> Questions)
{
    /// <summary>The team's set; null for a template.</summary>
    public Guid? SetId { get; init; }

    /// <summary>The published version to use; null to publish the draft.</summary>
    public int? Version { get; init; }

    /// <summary>Whether the set has changed since <see cref="Version"/>.</summary>
    public bool IsOutdated { get; init; }

    /// <summary>The kinds of question that a candidate may get.</summary>
    public IReadOnlyList<string> Kinds { get; init; } = [.. Questions.Select(question => question.Kind)];

    /// <summary>The error that prevents inviting candidates, or null.</summary>
    public string? Error { get; init; }
}
