using System.ComponentModel.DataAnnotations.Schema;
using Interview.Data.Hiring;

namespace Interview.Data.Model;

/// <summary>An entry in a team's audit log. It contains no names; see <see cref="TeamTables"/>.</summary>
internal sealed class AuditEntryRow
{
    [Column("organization_id")]
    public required Guid TeamId { get; init; }

    /// <summary>A time-ordered ID.</summary>
    public required Guid Id { get; init; }

    public required DateTimeOffset At { get; init; }

    /// <summary>The member's id.</summary>
    public required Guid By { get; init; }

    [Column("act")]
    public required TeamAction Action { get; init; }

    /// <summary>The ID of the action's target.</summary>
    public required Guid Subject { get; init; }

    /// <summary>What changed, in a few words; may be empty.</summary>
    public required string Detail { get; init; }

    /// <summary>The related assessment, if any.</summary>
    public Guid? AssessmentId { get; init; }

    /// <summary>The number of the candidate who is the subject, or null.</summary>
    public int? CandidateNumber { get; init; }

    public string? Before { get; init; }

    public string? After { get; init; }

    /// <summary>The member's stated reason. A reason about a candidate is deleted with the candidate.</summary>
    public string? Reason { get; init; }

    /// <summary>The number of people affected, if applicable.</summary>
    public int? Affected { get; init; }
}
