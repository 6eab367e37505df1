using System.ComponentModel.DataAnnotations.Schema;

namespace Interview.Data.Model;

/// <summary>Overrides whether a member grades an assessment. By default, only reviewers do.</summary>
[Table("markers")]
internal sealed record GraderRow
{
    public required Guid AssessmentId { get; init; }

    /// <summary>The member's id.</summary>
    public required Guid MemberId { get; init; }

    [Column("marks")]
    public required bool IsGrader { get; init; }
}
