using Ical.Net;
using Ical.Net.CalendarComponents;
using Ical.Net.DataTypes;
using Ical.Net.Serialization;
using Interview.Data.Plans;
using Interview.Practice.Coaching;
using Interview.Web.Study.Today;

namespace Interview.Web.Study.Plans;

/// <summary>Serves a study plan as a calendar file, with one event per day that has only titles and links.</summary>
internal static class PlanCalendar
{
    /// <summary>Six hours, as an ISO 8601 duration.</summary>
    private const string RefreshInterval = "PT6H";

    public static void MapPlanCalendar(this IEndpointRouteBuilder routes) =>
        routes.MapGet("/plans/calendar/{key}.ics", GetCalendar);

    /// <summary>The calendar of a stopped plan has no events.</summary>
    private static async Task<IResult> GetCalendar(
        string key, PlanCalendars calendars, DayReader days, DayText words, HttpContext context)
    {
        var user = await calendars.FindOwner(key, context.RequestAborted);
        var day = await days.Load(user, context.RequestAborted);
        if (day is null)
        {
            return TypedResults.NotFound();
        }

        context.Response.Headers.CacheControl = "private, no-cache";
        var site = new Uri($"{context.Request.Scheme}://{context.Request.Host}");
        var events = day.HasSchedule ? day.Days.Select(list => CreateEvent(day, list, words, site)) : [];
        return TypedResults.Text(Serialize(InterviewPlans.Title, events), "text/calendar; charset=utf-8");
    }

    private static string Serialize(string title, IEnumerable<CalendarEvent> entries)
    {
        var calendar = new Calendar { ProductId = "-//Interview//Study plan//EN", Method = "PUBLISH" };
        calendar.AddProperty("X-WR-CALNAME", title);
        calendar.AddProperty("REFRESH-INTERVAL;VALUE=DURATION", RefreshInterval);
        calendar.AddProperty("X-PUBLISHED-TTL", RefreshInterval);
        calendar.Events.AddRange(entries);
        return new CalendarSerializer().SerializeToString(calendar)!;
    }

    private static CalendarEvent CreateEvent(DailyPlan day, DayList list, DayText words, Uri site) => new()
    {
        // A day keeps its event when it moves to another date.
        Uid = $"{day.Plan!.Id:n}-{day.GetDayNumber(list.Day)}@interview",
        Summary = $"{words.GetTitle(day, list)} ({Math.Round(list.Minutes)} min)",
        Description = $"Your plan: {site}",
        Url = new Uri(site, $"{InterviewPlans.Url}#day-{day.GetDayNumber(list.Day)}"),
        Start = new CalDateTime(list.Day),
        End = new CalDateTime(list.Day.AddDays(1)),
        Transparency = TransparencyType.Transparent,
    };
}
