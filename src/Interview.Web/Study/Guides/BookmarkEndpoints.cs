using Interview.Data.Bookmarks;
using Interview.Data.Visitors;
using Interview.Practice.Coaching;
using Interview.Web.Accounts.Forms;
using Interview.Web.Library.Search;
using Interview.Web.Shared;
using Interview.Web.Shared.Visitors;
using Interview.Web.Study.Today;
using Microsoft.AspNetCore.Mvc;

namespace Interview.Web.Study.Guides;

/// <summary>Handles the form for bookmarks and read status, on any page.</summary>
internal static class BookmarkEndpoints
{
    public static void MapBookmarks(this IEndpointRouteBuilder routes) => routes.MapPost("/bookmarks/change", Change);

    private static async Task<IResult> Change(
        [FromForm(Name = "item")] FormValue[] postedItems,
        [FromForm] string? bookmark,
        [FromForm] string? read,
        [FromForm] string? returnUrl,
        BankSearch bank,
        ChapterCatalog chapters,
        OwnQuestionSearch own,
        SavedItemStore savedItems,
        DayReader days,
        PlanLogWriter planLog,
        VisitorAccounts visitors,
        HttpContext context)
    {
        // Save only items that exist, because a client can send any name of any length.
        var ownQuestions = await own.GetForLearner(context.User.GetVisitorId(), context.RequestAborted);
        var items = postedItems.Select(formValue => formValue.Text)
            .Distinct(StringComparer.Ordinal)
            .Where(item => bank.FindById(item) is not null || ownQuestions.FindById(item) is not null)
            .ToArray();
        if (items.Length == 0)
        {
            return TypedResults.NotFound();
        }

        var user = await context.EnsureVisitor(visitors);
        if (bookmark is { Length: > 0 })
        {
            await savedItems.Bookmark(user, items[0], bookmark == "on");
        }

        if (read is { Length: > 0 })
        {
            items = [.. items.SelectMany(chapters.ListItemsOfGuide).Distinct(StringComparer.Ordinal)];
            var isRead = read == "on";
            await savedItems.MarkRead(user, items, isRead);
            if (isRead)
            {
                await MarkReadInPlan(user, items, days, planLog);
            }
        }

        return TypedResults.LocalRedirect(LocalUrl.GetOrDefault(returnUrl, "/bookmarks"));
    }

    /// <summary>A guide marked as read also counts as read on today's plan.</summary>
    private static async Task MarkReadInPlan(Guid user, string[] items, DayReader days, PlanLogWriter planLog)
    {
        var topics = items.Where(item => item.StartsWith(SearchEntry.GuidePrefix, StringComparison.Ordinal))
            .Select(item => item[SearchEntry.GuidePrefix.Length..]).ToList();
        if (topics.Count == 0)
        {
            return;
        }

        if (await days.Load(user) is { Plan: not null } day)
        {
            await planLog.RecordActivity(day, StudyActionKind.Read, topics);
        }
    }
}
