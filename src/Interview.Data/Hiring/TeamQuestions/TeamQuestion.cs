using System.Collections.Immutable;
using Interview.Questions;

namespace Interview.Data.Hiring.TeamQuestions;

/// <summary>A team's custom question and its review status.</summary>
/// <param name="Question">The question's current version.</param>
/// <param name="State">The review status of a team's question.</param>
/// <param name="ChangedAt">When its text last changed.</param>
public sealed record TeamQuestion(Question Question, TeamQuestionState State, DateTimeOffset ChangedAt)
{
    /// <summary>The question's history, oldest first. Empty when the item comes from a list.</summary>
    public ImmutableArray<TeamQuestionEvent> Events { get; init; } = [];

    /// <summary>The latest edit, while it isn't a valid question.</summary>
    public string? IncompleteSource { get; init; }

    /// <summary>The text that an editor starts from.</summary>
    public string LatestSource => IncompleteSource ?? Question.Source;

    /// <summary>Whether a set can ask it.</summary>
    public bool IsUsable => State == TeamQuestionState.Published && IncompleteSource is null;
}

/// <summary>An event in the history of a team's question.</summary>
/// <param name="By">The member's email address, or null if the account was deleted.</param>
/// <param name="ContentHash">The hash of the question text that the event refers to.</param>
/// <param name="Comment">The member's comment; may be empty.</param>
public sealed record TeamQuestionEvent(
    DateTimeOffset At, string? By, ReviewStep Step, string ContentHash, string Comment);
