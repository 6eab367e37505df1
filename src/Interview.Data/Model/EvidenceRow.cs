using Interview.Data.Hiring.Assessing;

namespace Interview.Data.Model;

/// <summary>An event during a candidate's attempt, other than an answer.</summary>
internal sealed class EvidenceRow
{
    public required Guid CandidateId { get; init; }

    /// <summary>A time-ordered ID.</summary>
    public required Guid Id { get; init; }

    public required DateTimeOffset At { get; init; }

    public required EvidenceKind Kind { get; init; }

    /// <summary>A quantity whose meaning depends on <see cref="Kind"/>, or 0.</summary>
    public required int Size { get; init; }

    public static EvidenceRow Create(Guid candidate, EvidenceKind kind, int size, DateTimeOffset at) =>
        new() { CandidateId = candidate, Id = Guid.CreateVersion7(at), At = at, Kind = kind, Size = size };
}
