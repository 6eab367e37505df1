using Interview.Data.Hiring.Reports;
using Interview.Data.Hiring.TeamQuestions;
using Interview.Data.Questions;
using Interview.Web.Hiring.TeamQuestions.Editing;
using Interview.Web.Shared.Forms;
using Microsoft.AspNetCore.Components;

namespace Interview.Web.Hiring.TeamQuestions;

/// <summary>Copies an assessment's corrected answer key into the team's question.</summary>
public sealed partial class FixKeyForm(OwnQuestions reader, TeamQuestionStore questionStore)
{
    [Parameter, EditorRequired] public required Guid TeamId { get; set; }
    [Parameter, EditorRequired] public required Guid User { get; set; }
    [Parameter, EditorRequired] public required OutdatedKey Key { get; set; }

    /// <summary>The URL of the question's page.</summary>
    [Parameter, EditorRequired] public required string Url { get; set; }

    [SupplyParameterFromForm(Name = "basis", FormName = "fix-key")] private string? Basis { get; set; }

    private static string? Rewrite(OutdatedKey key)
    {
        if (QuestionFormParser.Parse(key.Question.Source) is not { HasOptions: true } form)
        {
            return null;
        }

        foreach (var (index, option) in form.Options.Index())
        {
            if (option.IsCorrect != key.CorrectOptions.Contains(index))
            {
                // The feedback argued for the old key.
                option.Note = "";
            }
        }

        form.SetCorrectOptions(key.CorrectOptions);
        if (key.CorrectOptions.Length > 1)
        {
            form.Kind = QuestionForm.MultipleChoice;
        }

        return form.ToMarkdown();
    }

    private async Task<Result<NextPage>> Fix()
    {
        var id = Key.Question.Id;
        if (Rewrite(Key) is not { } text || reader.Parse(id, text).Question is not { } question)
        {
            return new Refusal.Invalid("We can't fix this question for you. Change its correct answer below.");
        }

        if (await questionStore.Replace(User, TeamId, Basis ?? "", question) is Refusal refusal)
        {
            return refusal;
        }

        // This applies only to a draft, so it does nothing in a team without approval.
        await questionStore.ApplyStep(
            User, TeamId, id, question.ContentHash, ReviewStep.SentToReview, "Fixed the answer key.");
        return new NextPage(Url);
    }
}
