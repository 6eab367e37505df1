using System.Globalization;
using Interview.Data.Hiring.TeamQuestions;
using Interview.Exchange;
using Interview.Questions;
using Interview.Questions.Kinds.Code;
using Interview.Questions.Kinds.Drills;

namespace Interview.Web.Library.Questions.Grid;

/// <summary>A row of the question grid.</summary>
public sealed class GridRow(Question question)
{
    private string[]? _kinds;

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

    /// <summary>The edit that's being saved, if any.</summary>
    internal RowEdit? PendingEdit { get; set; }

    internal string Topic => Question.TeamTopic ?? "";

    internal string Points => Question.Points?.ToString(CultureInfo.InvariantCulture) ?? "";

    internal TeamQuestionState State { get; set; }

    internal bool IsSelected { get; set; }

    /// <summary>The question's kind, then those that it can become.</summary>
    internal string[] Kinds => _kinds ??= ListKinds();

    internal string Status => State switch
    {
        TeamQuestionState.InReview => "In review",
        TeamQuestionState.Published => "Available",
        _ => $"{State}",
    };

    /// <summary>The status as it's written in a URL.</summary>
    internal string StatusKey => State.ToString();

    private string[] ListKinds()
    {
        if (Question is DrillQuestion or CodeQuestion)
        {
            return [Question.Kind];
        }

        return [Question.Kind, .. QuestionSource.ListKinds(Question.Source).Skip(1)];
    }
}
