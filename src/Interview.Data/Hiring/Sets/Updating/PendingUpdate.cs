using System.Collections.Immutable;

namespace Interview.Data.Hiring.Sets.Updating;

/// <summary>The edits that a set's invited candidates don't have yet.</summary>
/// <param name="Basis">Identifies these edits, so that an update never includes any that the member didn't see.</param>
/// <param name="NotStarted">The number of people who can still start.</param>
public sealed record PendingUpdate(string Basis, ImmutableArray<SetEdit> Edits, int NotStarted)
{
    /// <summary>The tests that an update goes to.</summary>
    public ImmutableArray<Guid> Tests { get; init; } = [];

    /// <summary>The update that's waiting for approval, if it has exactly these edits.</summary>
    public SetUpdateRequest? Requested { get; init; }

    /// <summary>Whether a question, or a confirmed score, changed after approval was requested.</summary>
    public bool IsRequestOutdated { get; init; }
}
