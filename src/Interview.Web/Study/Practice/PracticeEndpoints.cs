using Interview.Data.Sessions;
using Interview.Data.Visitors;
using Interview.Web.Shared;
using Interview.Web.Shared.Visitors;
using Microsoft.AspNetCore.Http.HttpResults;
using Microsoft.AspNetCore.Mvc;

namespace Interview.Web.Study.Practice;

/// <summary>Handles the form that starts a practice session.</summary>
internal static class PracticeEndpoints
{
    /// <summary>The default number of questions in a session.</summary>
    public const int DefaultLength = 10;

    public static void MapPracticeStart(this IEndpointRouteBuilder routes) =>
        routes.MapPost("/practice/start", Start);

    private static async Task<IResult> Start(
        [FromForm] FormValue[] module,
        [FromForm] FormValue[] kind,
        [FromForm] string? wish,
        [FromForm] string? length,
        [FromForm] string? certainty,
        QuestionPicker picker,
        VisitorAccounts visitors,
        HttpContext context)
    {
        var wishes = picker.ParseOptions(
            await picker.ListQuestions(context.User.GetVisitorId()),
            wish,
            FormText.ParseInt(length) ?? DefaultLength,
            module.Select(formValue => formValue.Text),
            kind.Select(formValue => formValue.Text));
        if ((wishes.Modules.IsEmpty && module.Length > 0) || (wishes.Kinds.IsEmpty && kind.Length > 0))
        {
            return RedirectToNoQuestions(wishes);
        }

        var user = await context.EnsureVisitor(visitors);
        return await picker.Start(user, wishes, certainty == "on") is { } session
            ? TypedResults.LocalRedirect($"/quiz/{PracticeSessions.Slug}/{session}")
            : RedirectToNoQuestions(wishes);
    }

    private static RedirectHttpResult RedirectToNoQuestions(PracticeOptions wishes) =>
        TypedResults.LocalRedirect($"/practice?nothing={wishes.Wish}");
}
