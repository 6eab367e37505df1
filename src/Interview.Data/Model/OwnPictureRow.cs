using Interview.Data.Questions;

namespace Interview.Data.Model;

/// <summary>A picture that a learner's own questions show.</summary>
internal sealed class OwnPictureRow
{
    public required Guid Id { get; init; }

    public required OwnerKind OwnerKind { get; init; }

    /// <summary>The learner's id.</summary>
    public required Guid OwnerId { get; init; }

    /// <summary>The file name by which questions refer to the picture.</summary>
    public required string Name { get; init; }

    public required byte[] Bytes { get; init; }
}
