using System.ComponentModel.DataAnnotations.Schema;
using Interview.Data.Emails;
using Interview.Data.Hiring.Reports;

namespace Interview.Data.Model;

/// <summary>An interview in which a team asks a candidate the questions of a set.</summary>
internal sealed class LiveInterviewRow
{
    public required Guid Id { get; init; }

    public required Guid CandidateId { get; init; }

    public required Guid SetId { get; init; }

    public required int Version { get; init; }

    /// <summary>The drawn questions, as JSON.</summary>
    public required string Items { get; init; }

    /// <summary>The key in the candidate's link. It isn't hashed, because each interviewer can copy the link.</summary>
    public required string Key { get; init; }

    public required DateTimeOffset CreatedAt { get; init; }

    public DateTimeOffset? StartedAt { get; init; }

    /// <summary>The position of the question on the candidate's screen, if any.</summary>
    [Column("shown_place")]
    public int? ShownIndex { get; init; }

    public DateTimeOffset? ShownAt { get; init; }

    public bool ShowsWidget { get; init; }

    /// <summary>Whether the shown run is played. Until then, the candidate gets only its setup.</summary>
    public bool PlaysRun { get; init; }

    public bool ShowsBoard { get; init; }

    /// <summary>The member who set it up. Null until an upgrade step has given the interview a panel.</summary>
    public Guid? CreatedBy { get; init; }

    public DateTimeOffset? EndedAt { get; init; }

    public DateTimeOffset? CanceledAt { get; init; }

    /// <summary>A <c>FrozenResult</c> as JSON, for an interview that has no set, panel, or decision.</summary>
    public string? FrozenReport { get; init; }

    /// <summary>The decision on this interview. The candidate's row has the decision on their test.</summary>
    public Decision Decision { get; init; }

    /// <summary>Whether an upgrade step copied a decision from the record. Only those steps read it.</summary>
    public bool HasLegacyDecision { get; init; }

    /// <summary>The decision last sent to the candidate, which may differ from the current one.</summary>
    public Decision? SentDecision { get; init; }

    public DateTimeOffset? DecisionSentAt { get; init; }

    /// <summary>The message sent with the decision. It's never the internal reason.</summary>
    public string? DecisionMessage { get; init; }

    /// <summary>Null for a message that a member copied.</summary>
    public EmailState? DecisionEmailState { get; init; }

    /// <summary>A decision that the team won't tell the candidate from here.</summary>
    public Decision? DismissedDecision { get; init; }
}
