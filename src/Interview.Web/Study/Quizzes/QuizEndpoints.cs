using Interview.Data.Preferences;
using Interview.Data.Sessions;
using Interview.Data.Visitors;
using Interview.Questions;
using Interview.Web.Shared.Visitors;
using Microsoft.AspNetCore.Mvc;

namespace Interview.Web.Study.Quizzes;

/// <summary>
/// Handles the forms that start a session. They use POST, so following a link never changes anything.
/// </summary>
internal static class QuizEndpoints
{
    public static void MapQuizStart(this IEndpointRouteBuilder routes)
    {
        routes.MapPost("/quiz/{slug}/start", Start);
        routes.MapPost("/quiz/{slug}/{session:guid}/wrong-ones", StartRetry);
    }

    private static async Task<IResult> Start(
        string slug,
        [FromForm] string? mode,
        [FromForm] string? certainty,
        [FromForm] string? asked,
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
        var quiz = isGeneratedExam ? await exams.Draw(user) : bank.FindQuiz(slug)!;

        // Only forms from earlier releases have a confidence option.
        var hasConfidenceOption = asked is not null;
        var asksConfidence = hasConfidenceOption ? certainty == "on" : (await settings.Get(user)).AsksCertainty;
        var session = await sessions.Start(user, quiz, quizMode, asksConfidence);
        return TypedResults.LocalRedirect($"/quiz/{slug}/{session}");
    }

    private static async Task<IResult> StartRetry(
        string slug, Guid session, [FromForm] string? _, QuizSessions sessions, HttpContext context)
    {
        var user = context.User.GetVisitorId() ?? Guid.Empty;
        var original = await sessions.Find(user, session);
        if (original?.Quiz != slug)
        {
            return TypedResults.NotFound();
        }

        var retry = await sessions.StartRetry(user, session);
        if (retry.Outcome != SessionOutcome.Succeeded)
        {
            return TypedResults.NotFound();
        }

        return TypedResults.LocalRedirect($"/quiz/{slug}/{retry.Value}");
    }
}
