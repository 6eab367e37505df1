using System.Collections.Immutable;
using Interview.Questions;
using Interview.Web.Shared.Controls;
using Microsoft.AspNetCore.Components;

namespace Interview.Web.Hiring.TeamQuestions.Editing;

/// <summary>Edits a question without YAML.</summary>
public sealed partial class QuestionFormFields(QuestionBank bank)
{
    private static readonly ImmutableArray<SelectOption> TruthOptions =
        [new("", "Choose one"), new("true", "True"), new("false", "False")];

    private List<SelectOption> _topics = [];
    private int _visibleOptionCount = 4;
    private int _visiblePointCount = 3;
    private bool _showsFeedback;

    /// <summary>The values, which are edited in place.</summary>
    [Parameter, EditorRequired]
    public required QuestionForm Form { get; set; }

    /// <summary>Raised after each edit.</summary>
    [Parameter]
    public EventCallback Changed { get; set; }

    private bool IsSingleChoice => Form.Kind == QuestionForm.SingleChoice;

    /// <inheritdoc/>
    protected override void OnInitialized()
    {
        _topics =
        [
            new(ItemText.DefaultTopic, "No topic"),
            .. bank.Topics.Select(topic => new SelectOption(topic.Slug, topic.Title, topic.Module.Title)),
        ];
        if (!_topics.Exists(topic => topic.Value == Form.Topic))
        {
            // A topic that isn't in the bank goes right after "No topic".
            _topics.Insert(1, new SelectOption(Form.Topic, Form.Topic));
        }
    }

    /// <inheritdoc/>
    protected override void OnParametersSet()
    {
        _visibleOptionCount = Math.Max(_visibleOptionCount, CountUsedRows(Form.Options));
        _visiblePointCount = Math.Max(_visiblePointCount, CountUsedRows(Form.Rubric));
        if (Form.Options.Any(option => option.Note.Length > 0))
        {
            _showsFeedback = true;
        }
    }

    private static int CountUsedRows(ImmutableArray<QuestionFormRow> rows) =>
        rows.ToList().FindLastIndex(row => row.HasContent) + 1;

    private Task Notify() => Changed.InvokeAsync();

    /// <summary>A single choice can't keep several correct options, so the author selects again.</summary>
    private Task HandleKindChange()
    {
        if (IsSingleChoice && Form.Options.Count(option => option.IsCorrect) > 1)
        {
            Form.SetCorrectOptions([]);
        }

        return Notify();
    }

    private Task SetCorrect(int index, ChangeEventArgs change)
    {
        if (IsSingleChoice)
        {
            Form.SetCorrectOptions([]);
        }

        Form.Options[index].IsCorrect = change.Value is not false;
        return Notify();
    }
}
