using Interview.Data.Sessions;
using Interview.Data.Visitors;
using Interview.Practice.Choosing;
using Interview.Questions;
using Interview.Web.Library.Bookmarks;
using Interview.Web.Library.Questions;
using Interview.Web.Shared;
using Interview.Web.Shared.Visitors;
using Microsoft.AspNetCore.Http.HttpResults;
using Microsoft.AspNetCore.Mvc;

namespace Interview.Web.Study.Practice;

/// <summary>Handles the forms that start a practice session.</summary>
internal static class PracticeEndpoints
{
    /// <summary>The default number of questions in a session.</summary>
    public const int DefaultLength = 10;

    public static void MapPracticeStart(this IEndpointRouteBuilder routes)
    {
        routes.MapPost("/practice/start", Start);
        routes.MapPost("/practice/list", StartOnList);
        routes.MapPost("/practice/topics", StartOnTopics);
    }

    private static async Task<IResult> StartOnList(
        [FromForm] string? list,
        QuestionListReader lists,
        VisitorProgress progress,
        CurrentLearner learner,
        QuestionPicker picker,
        VisitorAccounts visitors,
        HttpContext context)
    {
        var found = await lists.Load(lists.Parse(list ?? ""));
        var listUrl = found.Query.GetPageUrl(1);
        var questions = found.ChooseToPractice(await progress.Skills);
        if (questions.Count == 0)
        {
            return TypedResults.LocalRedirect(listUrl);
        }

        var options = new PracticeOptions(Wish.Best, questions.Count, Subjects: [], Kinds: [])
        {
            Questions = [.. questions.Select(question => question.Id)],
            ReturnUrl = listUrl,
            Title = found.TopicTitle ?? "Practice",
        };
        var asksConfidence = await learner.GetState() is { Settings.AsksConfidence: true };
        var session = await picker.Start(await context.EnsureVisitor(visitors), options, asksConfidence);
        return TypedResults.LocalRedirect(session is null ? listUrl : $"/quiz/{PracticeSessions.Slug}/{session}");
    }

    /// <summary>Starts a session that takes turns between some topics, as each topic's own list would ask it.</summary>
    private static async Task<IResult> StartOnTopics(
        [FromForm] string[] topic,
        QuestionBank bank,
        QuestionListReader lists,
        VisitorProgress progress,
        CurrentLearner learner,
        QuestionPicker picker,
        VisitorAccounts visitors,
        HttpContext context)
    {
        var slugs = bank.Topics.Select(known => known.Slug)
            .Intersect(topic, StringComparer.Ordinal);
        List<(int Index, Question Item)> ranked = [];
        foreach (var slug in slugs)
        {
            var list = await lists.Load(lists.Parse($"?topic={Uri.EscapeDataString(slug)}"));
            ranked.AddRange(list.ChooseToPractice(await progress.Skills).Index());
        }

        var questions = ranked.OrderBy(entry => entry.Index).Select(entry => entry.Item.Id)
            .Distinct(StringComparer.Ordinal)
            .Take(DefaultLength)
            .ToList();
        var options = new PracticeOptions(Wish.Best, Math.Max(1, questions.Count), Subjects: [], Kinds: [])
        {
            Questions = [.. questions],
            ReturnUrl = "/practice",
        };
        if (questions.Count == 0)
        {
            return RedirectToNoQuestions(options);
        }

        var asksConfidence = await learner.GetState() is { Settings.AsksConfidence: true };
        var session = await picker.Start(await context.EnsureVisitor(visitors), options, asksConfidence);
        return session is null
            ? RedirectToNoQuestions(options)
            : TypedResults.LocalRedirect($"/quiz/{PracticeSessions.Slug}/{session}");
    }

    private static async Task<IResult> Start(
        [FromForm(Name = "module")] string[] subject,
        [FromForm] string[] kind,
        [FromForm] string? wish,
        [FromForm] string? length,
        [FromForm(Name = "certainty")] string? confidence,
        QuestionPicker picker,
        VisitorAccounts visitors,
        HttpContext context)
    {
        var options = picker.ParseOptions(
            await picker.ListQuestions(context.User.GetVisitorId()),
            wish,
            FormText.ParseInt(length) ?? DefaultLength,
            subject,
            kind);
        var areSubjectsUnknown = subject.Length > 0 && options.Subjects.IsEmpty;
        var areKindsUnknown = kind.Length > 0 && options.Kinds.IsEmpty;
        if (areSubjectsUnknown || areKindsUnknown)
        {
            return RedirectToNoQuestions(options);
        }

        var user = await context.EnsureVisitor(visitors);
        var session = await picker.Start(user, options, asksConfidence: confidence == "on");
        if (session is null)
        {
            return RedirectToNoQuestions(options);
        }

        return TypedResults.LocalRedirect($"/quiz/{PracticeSessions.Slug}/{session}");
    }

    private static RedirectHttpResult RedirectToNoQuestions(PracticeOptions options) =>
        TypedResults.LocalRedirect($"/practice?nothing={options.Wish}");
}
