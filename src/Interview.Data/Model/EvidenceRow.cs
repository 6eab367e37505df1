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

    /// <summary>How many characters were pasted; 0 for anything else.</summary>
    public required int Size { get; init; }
}
