using Interview.Data.Preferences;
using Interview.Data.Sessions;
using Interview.Data.Visitors;
using Interview.Questions;
using Interview.Web.Shared.Visitors;
using Microsoft.AspNetCore.Mvc;

namespace Interview.Web.Study.Quizzes;

/// <summary>Handles the form that starts a session. It uses POST, so following a link never changes anything.</summary>
internal static class QuizEndpoints
{
    public static void MapQuizStart(this IEndpointRouteBuilder routes) =>
        routes.MapPost("/quiz/{slug}/start", Start);

    private static async Task<IResult> Start(
        string slug,
        [FromForm] string? mode,
        [FromForm] string? replaces,
        QuestionBank bank,
        ExamGenerator exams,
        QuizSessions sessions,
        SavedSettings settings,
        VisitorAccounts visitors,
        HttpContext context)
    {
        var isGeneratedExam = slug == ExamGenerator.Slug;
        if (!isGeneratedExam && bank.FindQuiz(slug) is null)
        {
            return TypedResults.NotFound();
        }

        var quizMode = isGeneratedExam || mode == "exam" ? QuizMode.Exam : QuizMode.Practice;
        var user = await context.EnsureVisitor(visitors);

        // The form's page didn't know of this session, as in an older tab, so offer to continue it first.
        if (await sessions.FindRunning(user, slug) is { } running && replaces != running.ToString())
        {
            return TypedResults.LocalRedirect($"/quiz/{slug}");
        }

        var quiz = isGeneratedExam ? await exams.Draw(user) : bank.FindQuiz(slug)!;
        var asksConfidence = (await settings.Get(user)).AsksConfidence;
        var session = await sessions.Start(user, quiz, quizMode, asksConfidence);
        return TypedResults.LocalRedirect($"/quiz/{slug}/{session}");
    }
}
