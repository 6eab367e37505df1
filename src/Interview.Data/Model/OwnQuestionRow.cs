using Interview.Data.Hiring.TeamQuestions;
using Interview.Data.Questions;

namespace Interview.Data.Model;

/// <summary>A custom question, visible only to its owner.</summary>
internal sealed record OwnQuestionRow
{
    /// <summary>A time-ordered ID.</summary>
    public required Guid Id { get; init; }

    public required OwnerKind OwnerKind { get; init; }

    /// <summary>The id of the learner or the team.</summary>
    public required Guid OwnerId { get; init; }

    /// <summary>The question's source, in the question bank's file format.</summary>
    public required string Source { get; init; }

    /// <summary>SHA-256 of the text in lower-case hexadecimal.</summary>
    public required string ContentHash { get; init; }

    public required DateTimeOffset ChangedAt { get; init; }

    /// <summary>The review status of a team's question, or null for a learner's question.</summary>
    public TeamQuestionState? State { get; init; }

    /// <summary>A team's latest edit, while it isn't a valid question. Sets can't use the question meanwhile.</summary>
    public string? IncompleteSource { get; init; }
}
