using Ical.Net;
using Ical.Net.CalendarComponents;
using Ical.Net.DataTypes;
using Ical.Net.Serialization;
using Interview.Data.Plans;
using Interview.Data.Preferences;

namespace Interview.Web.Features.Plans;

/// <summary>A followed plan as a calendar file: an entry for each day, with titles and links and no more.</summary>
internal static class PlanCalendar
{
    public static void MapPlanCalendar(this IEndpointRouteBuilder routes) =>
        routes.MapGet("/plans/calendar/{key}.ics", Read);

    private static async Task<IResult> Read(
        string key,
        PlanCalendars calendars,
        SavedSettings settings,
        CurrentPlan current,
        HttpContext context)
    {
        if (await calendars.OwnerOf(key, context.RequestAborted) is not { } user)
        {
            return TypedResults.NotFound();
        }

        var zone = (await settings.Of(user, context.RequestAborted)).TimeZone;
        var progress = await current.Of(user, TimeZones.Find(zone), context.RequestAborted);
        context.Response.Headers.CacheControl = "private, no-cache";
        var site = new Uri($"{context.Request.Scheme}://{context.Request.Host}");
        return TypedResults.Text(Text(progress, site), "text/calendar; charset=utf-8");
    }

    /// <summary>The file; without an entry for somebody who has stopped their plan.</summary>
    /// <param name="progress">How far the learner is, or null.</param>
    /// <param name="site">Where links lead.</param>
    internal static string Text(PlanProgress? progress, Uri site)
    {
        var calendar = new Calendar { ProductId = "-//Interview//Study plan//EN", Method = "PUBLISH" };
        calendar.AddProperty("X-WR-CALNAME", progress?.Plan.Title ?? "Study plan");
        calendar.AddProperty("REFRESH-INTERVAL;VALUE=DURATION", "PT6H");
        calendar.AddProperty("X-PUBLISHED-TTL", "PT6H");
        calendar.Events.AddRange(progress?.Days.Select(day => Entry(progress, day, site)) ?? []);
        return new CalendarSerializer().SerializeToString(calendar)!;
    }

    private static CalendarEvent Entry(PlanProgress progress, PlanDay day, Uri site)
    {
        var page = new Uri(site, $"/plans/{progress.Plan.Slug}#day-{day.Number}");
        var links = day.Work.All
            .Where(item => item.Address is not null)
            .Select(item => $"{item.Title}: {new Uri(site, item.Address)}");
        return new CalendarEvent
        {
            // The same entry wherever it moves; another start of the plan has entries of its own.
            Uid = $"{progress.Followed.Id:n}-{day.Number}@interview",
            Summary = $"{(day.IsFinished ? "✓ " : "")}{day.Day.Title} ({StudyTime.Of(day.Day.Minutes)})",
            Description = string.Join('\n', links),
            Url = page,
            Start = new CalDateTime(day.Date),
            End = new CalDateTime(day.Date.AddDays(1)),
            Transparency = TransparencyType.Transparent,
        };
    }
}
