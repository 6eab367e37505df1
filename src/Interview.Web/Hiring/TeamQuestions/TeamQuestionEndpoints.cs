using Interview.Data.Hiring.Reports;
using Interview.Data.Hiring.TeamQuestions;
using Interview.Data.Questions;
using Interview.Web.Hiring.TeamQuestions.Editing;
using Microsoft.AspNetCore.Mvc;

namespace Interview.Web.Hiring.TeamQuestions;

/// <summary>Copies an assessment's corrected answer key into the team's question.</summary>
internal static class TeamQuestionEndpoints
{
    public static void MapTeamQuestions(this IEndpointRouteBuilder team) =>
        team.MapPost("/items/{slug}/fix-key", FixKey);

    private static async Task<IResult> FixKey(
        Guid teamId,
        string slug,
        [FromForm] string? basis,
        OutdatedKeys keys,
        OwnQuestions reader,
        TeamQuestionStore questionStore,
        HttpContext context)
    {
        var user = context.GetMemberId();
        var id = TeamQuestionIds.ToId(slug);
        var url = $"/teams/{teamId}/items/{Uri.EscapeDataString(slug)}";
        var outdated = await keys.List(user, teamId, context.RequestAborted);
        if (outdated is null)
        {
            return TypedResults.NotFound();
        }

        var found = outdated.FirstOrDefault(key => key.Question.Id == id);
        if (found is null)
        {
            return TypedResults.LocalRedirect(url);
        }

        var text = Rewrite(found);
        var question = text is null ? null : reader.Parse(id, text).Question;
        if (question is null)
        {
            return TypedResults.LocalRedirect($"{url}/edit");
        }

        var result = await questionStore.Replace(user, teamId, basis ?? "", question);
        if (result is not Done)
        {
            return TypedResults.LocalRedirect($"{url}/edit");
        }

        // This applies only to a draft, so it does nothing in a team without approval.
        await questionStore.ApplyStep(
            user, teamId, id, question.ContentHash, ReviewStep.SentToReview, "Fixed the answer key.");
        return TypedResults.LocalRedirect(url);
    }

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
}
