using System.ComponentModel.DataAnnotations.Schema;

namespace Interview.Data.Model;

/// <summary>A member's grades for some or all of a candidate's answers.</summary>
internal sealed class ReviewRow
{
    public required Guid CandidateId { get; init; }

    /// <summary>The member's id.</summary>
    public required Guid ReviewerId { get; init; }

    /// <summary>The rubric points that the answers met, as JSON.</summary>
    [Column("marks")]
    public required string Grades { get; init; }

    public required string Comment { get; init; }

    public required DateTimeOffset At { get; init; }
}
