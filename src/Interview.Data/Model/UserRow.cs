namespace Interview.Data.Model;

/// <summary>A learner, with or without an account.</summary>
internal sealed class UserRow
{
    public required Guid Id { get; init; }

    public required DateTimeOffset CreatedAt { get; init; }

    /// <summary>Changes with every write. It's random, so that no value repeats after a restore.</summary>
    public Guid? Revision { get; init; }

    /// <summary>Changes whenever old answers are added, replaced, or deleted, so that projections rebuild.</summary>
    public Guid? AnswerRevision { get; init; }
}
