using Interview.Data.Teams.Assessing;

namespace Interview.Data.Model;

/// <summary>Something that happened during an attempt, apart from answers.</summary>
internal sealed class EvidenceRow
{
    public required Guid CandidateId { get; init; }

    /// <summary>In the order in which it happened.</summary>
    public required Guid Id { get; init; }

    public required DateTimeOffset At { get; init; }

    public required EvidenceKind Kind { get; init; }

    /// <summary>The amount that the kind defines, or 0.</summary>
    public required int Size { get; init; }

    public static EvidenceRow Create(Guid candidate, EvidenceKind kind, int size, DateTimeOffset at) =>
        new() { CandidateId = candidate, Id = Guid.CreateVersion7(at), At = at, Kind = kind, Size = size };
}
