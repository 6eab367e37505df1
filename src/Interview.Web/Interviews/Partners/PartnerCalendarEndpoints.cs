using Ical.Net;
using Ical.Net.CalendarComponents;
using Ical.Net.DataTypes;
using Ical.Net.Serialization;
using Interview.Data.Partners;
using Interview.Web.Interviews.Partners.Meeting;
using Interview.Web.Shared.Configuration;
using Interview.Web.Shared.Visitors;
using Microsoft.AspNetCore.Http.HttpResults;

namespace Interview.Web.Interviews.Partners;

/// <summary>
/// Serves calendar files: one match, or a feed of all of a user's matches. They don't name the partner.
/// </summary>
internal static class PartnerCalendarEndpoints
{
    public static void MapPartnerCalendar(this IEndpointRouteBuilder routes)
    {
        routes.MapGet("/partners/calendar/{key}.ics", GetFeed);
        routes.MapGet("/partners/{id:guid}/calendar.ics", DownloadMatch);
    }

    private static async Task<IResult> GetFeed(string key, PartnerProfiles profiles, SiteUrl site, HttpContext context)
    {
        if (await profiles.FindCalendar(key, context.RequestAborted) is not { } matches)
        {
            return TypedResults.NotFound();
        }

        return BuildCalendarFile(matches, site, context, isSubscribed: true);
    }

    private static async Task<IResult> DownloadMatch(
        Guid id, PartnerProfiles profiles, SiteUrl site, HttpContext context)
    {
        var home = await profiles.GetHome(context.User.GetVisitorId(), context.RequestAborted);
        var booked = home.Matches.FirstOrDefault(match => match.Id == id && match.State == MatchState.Agreed);
        if (booked is null)
        {
            return TypedResults.NotFound();
        }

        return BuildCalendarFile([booked], site, context, isSubscribed: false);
    }

    private static ContentHttpResult BuildCalendarFile(
        IEnumerable<MatchSummary> matches, SiteUrl site, HttpContext context, bool isSubscribed)
    {
        var calendar = new Calendar { ProductId = "-//Interview//Partners//EN", Method = "PUBLISH" };
        if (isSubscribed)
        {
            calendar.AddProperty("X-WR-CALNAME", "Mock interviews");
            calendar.AddProperty("REFRESH-INTERVAL;VALUE=DURATION", "PT1H");
            calendar.AddProperty("X-PUBLISHED-TTL", "PT1H");
        }

        foreach (var match in matches)
        {
            var page = new Uri(site.ToAbsolute(MatchEndpoints.GetUrl(match.Id), context.Request));
            calendar.Events.Add(ToCalendarEvent(match, page));
        }

        context.Response.Headers.CacheControl = "private, no-cache";
        return TypedResults.Text(new CalendarSerializer().SerializeToString(calendar), "text/calendar; charset=utf-8");
    }

    private static CalendarEvent ToCalendarEvent(MatchSummary match, Uri page) => new()
    {
        Uid = $"{match.Id:n}@interview",
        Sequence = match.Moves,
        Summary = "Mock interview",
        Description = $"The room opens 10 minutes early: {page}",
        Url = page,
        Start = new CalDateTime(match.Time.Start.UtcDateTime, "UTC"),
        End = new CalDateTime(match.Time.End.UtcDateTime, "UTC"),
    };
}
