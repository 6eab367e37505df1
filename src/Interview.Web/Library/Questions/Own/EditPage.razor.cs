using Interview.Data.Questions;
using Interview.Questions;
using Interview.Questions.Kinds.TrueFalse;
using Interview.Web.Shared.Visitors;
using Microsoft.AspNetCore.Components;

namespace Interview.Web.Library.Questions.Own;

/// <summary>Edits one of a learner's own questions.</summary>
public sealed partial class EditPage
{
    [Parameter] public required string Slug { get; set; }
    [SupplyParameterFromForm(Name = "title")] private string? Title { get; set; }
    [SupplyParameterFromForm(Name = "answer")] private string? Answer { get; set; }
    [SupplyParameterFromForm(Name = "body")] private string? Body { get; set; }
    [CascadingParameter] private HttpContext Context { get; set; } = null!;
    [Inject] private OwnQuestions Own { get; set; } = null!;
    [Inject] private NavigationManager Navigation { get; set; } = null!;

    private Question? _question;
    private EditableQuestion _text = new(Title: "", Answer: null, Body: "");
    private string? _problem;

    private string AnswerHint =>
        _question is TrueFalseQuestion ? "Write true or false." : "Write a number, with its unit if it has one.";

    /// <inheritdoc/>
    protected override async Task OnInitializedAsync()
    {
        _question = await Own.Find(Context.User.GetVisitorId(), $"{OwnQuestions.SubjectSlug}/{Slug}");
        if (_question is not null)
        {
            _text = EditableQuestion.Of(_question);
        }
    }

    private async Task Save()
    {
        _text = EditableQuestion.Of(_question!, Title, Answer, Body);
        var parsed = Own.Parse(_question!.Id, _text.ApplyTo(_question.Source));
        if (parsed.Question is not { } changed)
        {
            _problem = $"Not saved. {parsed.Problem} {parsed.Advice}";
            return;
        }

        var result = await Own.Update(Context.User.GetVisitorId()!.Value, changed);
        if (result is Refusal refusal)
        {
            _problem = $"Not saved. {refusal.Message}";
            return;
        }

        Navigation.NavigateTo($"/questions/{changed.Id}");
    }
}
