using System.ComponentModel.DataAnnotations.Schema;
using Interview.Data.Hiring.Reports;

namespace Interview.Data.Model;

/// <summary>A decision on a test, and its reason. A candidate's latest decision applies.</summary>
internal sealed class DecisionRow
{
    public required Guid CandidateId { get; init; }

    public required Guid Id { get; init; }

    /// <summary>The member's id.</summary>
    public required Guid By { get; init; }

    public required Decision Decision { get; init; }

    public required string Reason { get; init; }

    public required DateTimeOffset At { get; init; }

    /// <summary>False until an upgrade step has checked whether it's about an interview.</summary>
    [Column("is_round_known")]
    public bool IsStageKnown { get; init; }
}
