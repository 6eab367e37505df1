using System.ComponentModel.DataAnnotations.Schema;
using Interview.Data.Hiring.TeamQuestions;

namespace Interview.Data.Model;

/// <summary>An event in the history of a team's question or question set.</summary>
[Table("item_events")]
internal sealed class TeamQuestionEventRow
{
    [Column("item_id")]
    public required Guid QuestionId { get; init; }

    /// <summary>A time-ordered ID.</summary>
    public required Guid Id { get; init; }

    [Column("organization_id")]
    public required Guid TeamId { get; init; }

    public required DateTimeOffset At { get; init; }

    /// <summary>The member's id.</summary>
    public required Guid By { get; init; }

    public required ReviewStep Step { get; init; }

    /// <summary>The hash of the text that the event refers to.</summary>
    public required string ContentHash { get; init; }

    /// <summary>The question's text that was written, once another has replaced it.</summary>
    public string? Source { get; init; }

    /// <summary>The member's comment; may be empty.</summary>
    public required string Comment { get; init; }
}
