using Interview.Data.Questions;
using Interview.Data.Teams.Items;

namespace Interview.Data.Model;

/// <summary>A question that is not the bank's: only its owner meets it.</summary>
internal sealed class OwnQuestionRow
{
    /// <summary>In the order in which the questions were added.</summary>
    public required Guid Id { get; init; }

    public required OwnerKind OwnerKind { get; init; }

    /// <summary>The id of the learner or the organization.</summary>
    public required Guid OwnerId { get; init; }

    /// <summary>The text, as a file of the bank would have it.</summary>
    public required string Source { get; init; }

    /// <summary>SHA-256 of the text in lower-case hexadecimal.</summary>
    public required string ContentHash { get; init; }

    public required DateTimeOffset ChangedAt { get; init; }

    /// <summary>How far an organization is with it; null for a learner's.</summary>
    public ItemState? State { get; init; }
}
