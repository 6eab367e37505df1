using Interview.Data.Questions;
using Interview.Questions;
using Interview.Questions.Kinds.TrueFalse;
using Interview.Web.Shared.Forms;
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

    private Question? _question;
    private EditableQuestion _text = new(Title: "", Answer: null, Body: "");

    private (string, string?)[] ShownFields => [("title", _text.Title), ("answer", _text.Answer), ("body", _text.Body)];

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

    private async Task<Result<NextPage>> Save()
    {
        var question = _question!;
        var stored = _text;
        _text = EditableQuestion.Of(question, Title, Answer, Body);
        var edited = new EditableQuestion(Choose("title").Title, Choose("answer").Answer, Choose("body").Body);
        var parsed = Own.Parse(question.Id, edited.ApplyTo(question.Source));
        if (parsed.Question is not { } changed)
        {
            return new Refusal.Invalid($"Not saved. {parsed.Problem} {parsed.Advice}");
        }

        if (await Own.Update(Context.User.GetVisitorId()!.Value, changed) is Refusal refusal)
        {
            return new Refusal.Invalid($"Not saved. {refusal.Message}");
        }

        return new NextPage($"/questions/{changed.Id}");

        EditableQuestion Choose(string field) => ShownValues.IsTouched(Context.Request, field) ? _text : stored;
    }
}
