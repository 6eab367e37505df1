using System.Globalization;
using Interview.Web.Shared.Controls;

namespace Interview.Web.Interviews.Room;

/// <summary>Parses a meeting time from a form field.</summary>
internal static class AppointmentParser
{
    private const string Format = "yyyy-MM-dd'T'HH:mm";

    private static readonly TimeSpan MaxLeadTime = TimeSpan.FromDays(366);

    /// <summary>
    /// Parses a date and time in the visitor's time zone. Returns null unless it's valid and within a year.
    /// </summary>
    public static DateTimeOffset? Parse(string? text, DateTimeOffset now)
    {
        if (!DateTime.TryParseExact(text, Format, CultureInfo.InvariantCulture, DateTimeStyles.None, out var local))
        {
            return null;
        }

        var earliest = now.UtcDateTime.AddDays(-1);
        var latest = (now + MaxLeadTime).UtcDateTime;
        if (local < earliest || local > latest)
        {
            return null;
        }

        var zone = VisitorLocale.TimeZone ?? TimeZoneInfo.Utc;
        return new DateTimeOffset(local, zone.GetUtcOffset(local)).ToUniversalTime();
    }
}
