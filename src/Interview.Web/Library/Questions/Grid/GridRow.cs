using Interview.Data.Teams.Items;
using Interview.Exchange;
using Interview.Questions;
using Interview.Questions.Kinds.Code;
using Interview.Questions.Kinds.Drills;

namespace Interview.Web.Library.Questions.Grid;

/// <summary>A row of the question grid: a saved question, or one that's about to be imported.</summary>
public sealed class GridRow(Question question)
{
    private string[]? _kinds;

    /// <summary>The question before any edit or merge.</summary>
    internal Question Original { get; } = question;

    internal Question Question
    {
        get;
        set
        {
            _kinds = field.ContentHash == value.ContentHash ? _kinds : null;
            field = value;
        }
    } = question;

    /// <summary>The team's question that importing this row updates, if any.</summary>
    internal Question? Existing { get; set; }

    /// <summary>The ID that the imported file gives the question. Only an export has one that a team has.</summary>
    internal string? IdInFile { get; init; }

    /// <summary>The team's question that's the same or similar, whether or not this row updates it.</summary>
    internal ImportMatch? Match { get; set; }

    /// <summary>The state of a saved question, or null in a preview.</summary>
    internal ItemState? State { get; set; }

    internal bool IsSelected { get; set; }

    /// <summary>Whether the row adds a question, but could replace one instead.</summary>
    internal bool IsSuggestion => Match is not null && Existing is null;

    internal bool IsChanged => Existing is not null && Existing.ContentHash != Question.ContentHash;

    /// <summary>The question's kind, then those that it can become.</summary>
    internal string[] Kinds => _kinds ??= Question is DrillQuestion or CodeQuestion
        ? [Question.Kind]
        : [Question.Kind, .. QuestionSource.ListKinds(Question.Source).Skip(1)];

    internal string Status => State switch
    {
        ItemState.InReview => "In review",
        not null => $"{State}",
        _ when Existing is null => "New",
        _ => IsChanged ? "Changed" : "Unchanged",
    };

    /// <summary>The status as it's written in a URL.</summary>
    internal string StatusKey => State?.ToString() ?? Status;

    /// <summary>Makes the row update the question that it matched.</summary>
    internal void AcceptMatch()
    {
        Existing = Match?.Existing;
        Question = Match?.Updated ?? Original;
    }

    /// <summary>Makes the row add a question instead of updating the one that it matched.</summary>
    internal void Unmatch()
    {
        Existing = null;
        Question = Original;
    }
}
