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

    private static async Task<IResult> GetFeed(
        string key, PartnerProfiles profiles, SiteUrl site, HttpContext context) =>
        await profiles.FindCalendar(key, context.RequestAborted) is { } matches
            ? BuildCalendarFile(matches, site, context, isSubscribed: true)
            : TypedResults.NotFound();

    private static async Task<IResult> DownloadMatch(
        Guid id, PartnerProfiles profiles, SiteUrl site, HttpContext context)
    {
        if ((await profiles.GetHome(context.User.GetVisitorId(), context.RequestAborted)).Matches
            .FirstOrDefault(match => match.Id == id && match.State == MatchState.Agreed) is { } match)
        {
            return BuildCalendarFile([match], site, context, isSubscribed: false);
        }

        return TypedResults.NotFound();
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

        calendar.Events.AddRange(
            matches.Select(
                match => ToCalendarEvent(
                    match, new Uri(site.ToAbsolute(MatchEndpoints.GetUrl(match.Id), context.Request)))));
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
