using Interview.Data.Sessions;
using Interview.Data.Visitors;
using Interview.Practice.Choosing;
using Interview.Questions;
using Interview.Web.Library.Bookmarks;
using Interview.Web.Library.Questions;
using Interview.Web.Shared.Visitors;
using Microsoft.AspNetCore.Mvc;

namespace Interview.Web.Study.Practice;

/// <summary>Handles the form that starts a practice session on some topics.</summary>
internal static class PracticeEndpoints
{
    public static void MapPracticeStart(this IEndpointRouteBuilder routes)
    {
        routes.MapPost("/practice/topics", StartOnTopics);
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
            .Take(QuestionPicker.DefaultLength)
            .ToList();
        var options = new PracticeOptions(Wish.Best, Math.Max(1, questions.Count), Subjects: [], Kinds: [])
        {
            Questions = [.. questions],
            ReturnUrl = "/practice",
        };
        if (questions.Count == 0)
        {
            return TypedResults.LocalRedirect("/practice");
        }

        var asksConfidence = await learner.GetState() is { Settings.AsksConfidence: true };
        var session = await picker.Start(await context.EnsureVisitor(visitors), options, asksConfidence);
        return session is null
            ? TypedResults.LocalRedirect("/practice")
            : TypedResults.LocalRedirect($"/quiz/{PracticeSessions.Slug}/{session}");
    }
}
