using System.Globalization;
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

    /// <summary>The question as the file has it, before any edit in the grid or merge.</summary>
    internal Question Original { get; set; } = question;

    internal Question Question
    {
        get;
        set
        {
            if (field.ContentHash != value.ContentHash)
            {
                _kinds = null;
            }

            field = value;
        }
    } = question;

    /// <summary>The team's question that importing this row updates, if any.</summary>
    internal Question? Existing { get; set; }

    /// <summary>The question's ID in the imported file. It matches a team's ID only if the file is an export.</summary>
    internal string? IdInFile { get; init; }

    /// <summary>The team's question that's the same or similar, whether or not this row updates it.</summary>
    internal ImportMatch? Match { get; set; }

    /// <summary>Its place in the imported file, among the questions and the unused text.</summary>
    internal int Position { get; init; }

    /// <summary>The edit that's being saved, if any.</summary>
    internal RowEdit? PendingEdit { get; set; }

    internal string Topic => Question.TeamTopic ?? "";

    internal string Points => Question.Points?.ToString(CultureInfo.InvariantCulture) ?? "";

    /// <summary>The state of a saved question. In a preview, it's null unless the team retired the question.</summary>
    internal ItemState? State { get; set; }

    internal bool IsSelected { get; set; }

    /// <summary>Whether the row adds a question, but could replace one instead.</summary>
    internal bool IsSuggestion => Match is not null && Existing is null;

    internal bool IsChanged => Existing is not null && Existing.ContentHash != Question.ContentHash;

    /// <summary>The question's kind, then those that it can become.</summary>
    internal string[] Kinds => _kinds ??= ListKinds();

    internal string Status
    {
        get
        {
            if (State is not null)
            {
                return State == ItemState.InReview ? "In review" : $"{State}";
            }

            if (Existing is null)
            {
                return IsSuggestion ? "Similar" : "New";
            }

            return IsChanged ? "Changed" : "Unchanged";
        }
    }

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

    /// <summary>Keeps the row out of the import, because the team retired its question.</summary>
    internal void KeepRetired(Question retired)
    {
        Match = new ImportMatch(retired, retired);
        AcceptMatch();
        State = ItemState.Retired;
        IsSelected = false;
    }

    /// <summary>Changes the question, whether it's added or replaces its match. Returns false on failure.</summary>
    internal bool TryChangeAllVersions(Func<Question, Question?> change)
    {
        var original = change(Original);
        var current = change(Question);
        var updated = Match is null ? current : change(Match.Updated);
        if (original is null || current is null || updated is null)
        {
            return false;
        }

        Original = original;
        Question = current;
        if (Match is not null)
        {
            Match = Match with { Updated = updated };
        }

        return true;
    }

    private string[] ListKinds()
    {
        if (Question is DrillQuestion or CodeQuestion)
        {
            return [Question.Kind];
        }

        return [Question.Kind, .. QuestionSource.ListKinds(Question.Source).Skip(1)];
    }
}
