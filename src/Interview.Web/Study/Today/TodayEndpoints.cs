using Interview.Data.Bookmarks;
using Interview.Practice.Coaching;
using Interview.Questions;
using Interview.Web.Accounts.Forms;
using Interview.Web.Shared;
using Interview.Web.Shared.Visitors;
using Interview.Web.Study.Topics;
using Microsoft.AspNetCore.Mvc;

namespace Interview.Web.Study.Today;

/// <summary>Handles the buttons on today's plan and in its frame. They work without JavaScript.</summary>
internal static class TodayEndpoints
{
    public static void MapToday(this IEndpointRouteBuilder routes)
    {
        routes.MapPost("/today/open", Open);
        routes.MapPost("/today/next", Advance);
        routes.MapPost("/today/less", ReduceTime);
        routes.MapPost("/today/end", SetDayEnded);
        routes.MapPost("/today/more", StudyAhead);
        routes.MapPost("/today/topics", UpdateTopics);
        routes.MapPost("/today/notice", DismissNotice);
    }

    /// <summary>Runs an action on the visitor's day, then redirects to the URL it returns, or else home.</summary>
    public static async Task<IResult> RunWithDay(this HttpContext context, Func<DailyPlan, Task<string?>> act)
    {
        var day = await context.RequestServices.GetRequiredService<DayReader>().Load(context.User.GetVisitorId());
        if (day is null)
        {
            return TypedResults.LocalRedirect("/");
        }

        var url = await act(day);
        return TypedResults.LocalRedirect(url ?? "/");
    }

    /// <summary>
    /// Opens the item with the given key, or the first remaining item if the key is missing or stale.
    /// </summary>
    private static Task<IResult> Open([FromForm] string? item, DayNavigator navigator, HttpContext context) =>
        context.RunWithDay(async day =>
        {
            var remaining = day.List.Items.Where(DayNavigator.CanBeOpened).ToList();
            var requested = remaining.Find(dayItem => dayItem.Key == item);
            return await navigator.Open(day, requested ?? remaining.FirstOrDefault());
        });

    /// <summary>
    /// Leads to the next step. A change of <c>skip</c> or <c>exclude</c> sets the page's topic aside, <c>missed</c>
    /// says that its line was missed, and <c>later</c> leaves it undone.
    /// </summary>
    private static Task<IResult> Advance(
        [FromForm] string? item,
        [FromForm] string? page,
        [FromForm] string? change,
        DayNavigator navigator,
        DayItemUrls urls,
        PlanLogWriter planLog,
        DayReader days,
        HttpContext context) => context.RunWithDay(async day =>
    {
        var current = day.List.Items.FirstOrDefault(dayItem => dayItem.Key == item);
        if (current is null)
        {
            return null;
        }

        var topic = urls.ListSteps(day, current).FirstOrDefault(step => step.Path == page)?.Topic;
        if (topic is null || change is not ("skip" or "exclude"))
        {
            return await navigator.Advance(day, current, page, change);
        }

        await ApplyTopicChange(day, change, [topic], planLog);
        var changed = (await days.Load(day.User))!;
        var remaining = changed.List.Items.FirstOrDefault(dayItem => dayItem.Key == item);
        return remaining is null ? null : await navigator.Advance(changed, remaining, page, change);
    });

    /// <summary>A number of minutes that isn't offered restores the full day.</summary>
    private static Task<IResult> ReduceTime([FromForm] string? minutes, PlanLogWriter planLog, HttpContext context) =>
        context.RunWithDay(async day =>
        {
            List<PlanEvent> added = [];
            if (FormText.ParseInt(minutes) is { } left && LessTime.Offered.Contains(left))
            {
                var done = day.List.Items.SelectMany(item => item.DoneKeys);
                added.Add(new TimeReduced(day.Date, new LessTime(left, [.. done])));
            }

            await planLog.Write(day, added, entry => entry is TimeReduced);
            return null;
        });

    private static Task<IResult> SetDayEnded([FromForm] string? ended, PlanLogWriter planLog, HttpContext context) =>
        context.RunWithDay(async day =>
        {
            var endedEntry = new ActionTaken(day.Date, StudyActionKind.Ended);
            List<PlanEvent> added = [];
            if (ended != "no")
            {
                added.Add(endedEntry);
            }

            await planLog.Write(day, added, entry => entry == endedEntry);
            return null;
        });

    /// <summary>Opens the next thing to do, beyond today's list.</summary>
    private static async Task<IResult> StudyAhead(VisitorTopics topics) =>
        TypedResults.LocalRedirect((await topics.ListNext()).FirstOrDefault()?.Move.Url ?? "/practice");

    private static Task<IResult> DismissNotice(SavedItemStore savedItems, HttpContext context) =>
        context.RunWithDay(async day =>
        {
            await savedItems.MarkRead(day.User, [StandingNotice.Item]);
            return "/progress";
        });

    /// <summary>Sets topics aside, or restores them.</summary>
    private static Task<IResult> UpdateTopics(
        [FromForm] string[] topic,
        [FromForm] string? change,
        [FromForm] string? returnUrl,
        PlanLogWriter planLog,
        QuestionBank bank,
        HttpContext context) =>
        context.RunWithDay(async day =>
        {
            var topics = topic.Where(slug => bank.FindTopic(slug) is not null).ToList();
            await ApplyTopicChange(day, change, topics, planLog);
            return LocalUrl.GetOrDefault(returnUrl, "/");
        });

    private static Task ApplyTopicChange(DailyPlan day, string? change, List<string> topics, PlanLogWriter planLog)
    {
        return change switch
        {
            "close" => planLog.RecordActivity(day, StudyActionKind.Closed, topics),
            "skip" => planLog.RecordActivity(day, StudyActionKind.Skipped, topics),
            "exclude" => planLog.RecordActivity(day, StudyActionKind.Excluded, topics),
            "restore" => Undo(StudyActionKind.Skipped, StudyActionKind.Excluded),
            _ => Undo(StudyActionKind.Closed),
        };

        Task Undo(params StudyActionKind[] kinds) => planLog.Write(day, [], entry =>
            entry is ActionTaken action && kinds.Contains(action.Kind) && topics.Contains(action.Subject));
    }
}
