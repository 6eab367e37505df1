using Ical.Net;
using Ical.Net.CalendarComponents;
using Ical.Net.DataTypes;
using Ical.Net.Serialization;
using Interview.Data.Mocks;
using Interview.Web.Shared.Configuration;

namespace Interview.Web.Interviews.Room;

/// <summary>Serves a scheduled mock interview as a calendar file for both participants.</summary>
internal static class MockCalendarEndpoints
{
    public static void MapMockCalendar(this IEndpointRouteBuilder routes) =>
        routes.MapGet("/mock/room/{key}.ics", Download);

    private static async Task<IResult> Download(
        string key, MockInvitations invitations, SiteUrl site, HttpContext context)
    {
        if (await invitations.FindAppointment(key, context.RequestAborted) is not { } appointment)
        {
            return TypedResults.NotFound();
        }

        var room = new Uri(site.ToAbsolute($"/mock/room/{key}", context.Request).ToString());
        return TypedResults.Text(BuildCalendar(appointment, room), "text/calendar; charset=utf-8");
    }

    /// <summary>Builds the file. It doesn't name the system to design, since the candidate would see it.</summary>
    internal static string BuildCalendar(MockAppointment appointment, Uri room)
    {
        var calendar = new Calendar { ProductId = "-//Interview//Mock interview//EN", Method = "PUBLISH" };
        calendar.Events.Add(new CalendarEvent
        {
            Uid = $"{appointment.Id:n}@interview",
            Summary = "Mock interview",
            Description = $"{room}",
            Url = room,
            Start = new CalDateTime(appointment.At.UtcDateTime, "UTC"),
            End = new CalDateTime(appointment.At.UtcDateTime.AddMinutes(appointment.Minutes), "UTC"),
        });
        return new CalendarSerializer().SerializeToString(calendar)!;
    }
}
