using System.Globalization;
using Interview.Data.Preferences;
using Interview.Playback.Formatting;

namespace Interview.Web.Shared.Controls;

/// <summary>
/// Formats times in the visitor's time zone. Month names are English, like the content; the day-month order and the 12-
/// or 24-hour clock follow the visitor's culture.
/// </summary>
internal static class TimeText
{
    /// <summary>
    /// Whether dates put the month first. The invariant culture does, but is excluded because most people don't.
    /// </summary>
    private static bool IsMonthFirst =>
        FormatInfo.ShortDatePattern.StartsWith('M') && !VisitorLocale.Culture.Equals(CultureInfo.InvariantCulture);

    private static string ClockFormat =>
        FormatInfo.ShortTimePattern.Contains('t', StringComparison.Ordinal) ? "h:mm" : "HH:mm";

    private static DateTimeFormatInfo FormatInfo => VisitorLocale.Culture.DateTimeFormat;

    /// <summary>Formats a date, such as <c>17 Dec 2026</c>.</summary>
    public static string FormatDate(DateOnly day) => Format(day, DayFormat);

    private static string DayFormat => IsMonthFirst ? "MMM d, yyyy" : "d MMM yyyy";

    /// <summary>Formats a date near today, such as <c>Thu 17 Dec</c>.</summary>
    public static string FormatShortDate(DateOnly day) => Format(day, IsMonthFirst ? "ddd, MMM d" : "ddd d MMM");

    /// <summary>Formats a date and time to the minute. Adds UTC if the visitor's time zone is unknown.</summary>
    public static string FormatDateTime(DateTimeOffset moment) =>
        $"{FormatDate(ToLocalDate(moment))}, {FormatTimeOfDay(moment, ClockFormat)}";

    /// <summary>Formats a time in the coming week, such as <c>Thursday, 6:00 PM</c>.</summary>
    public static string FormatWeekdayTime(DateTimeOffset moment) =>
        $"{ToLocalTime(moment).DayOfWeek}, {FormatTime(moment)}";

    /// <summary>Formats the time of day.</summary>
    public static string FormatTime(DateTimeOffset moment) => FormatTimeOfDay(moment, ClockFormat);

    /// <summary>An hour of the day, such as <c>6 PM</c> or <c>18:00</c>.</summary>
    public static string FormatHour(int hour)
    {
        var format = IsTwelveHour(ClockFormat) ? "h tt" : ClockFormat;
        return new TimeOnly(hour, 0).ToString(format, CultureInfo.InvariantCulture);
    }

    /// <summary>Formats a time today, to the second.</summary>
    public static string FormatTimeWithSeconds(DateTimeOffset moment) => FormatTimeOfDay(moment, ClockFormat + ":ss");

    /// <summary>Gets a moment's date in the visitor's time zone.</summary>
    public static DateOnly ToLocalDate(DateTimeOffset moment) => DateOnly.FromDateTime(ToLocalTime(moment).Date);

    /// <summary>
    /// Gets the day on which a learner did something. It rolls over during the night, and travel doesn't change it.
    /// </summary>
    /// <param name="days">The learner's time zone history. Defaults to the visitor's current time zone.</param>
    public static DateOnly ToStudyDay(DateTimeOffset moment, LearnerDays? days = null) =>
        (days ?? LearnerDays.Unknown).GetDay(moment, VisitorLocale.TimeZone ?? TimeZoneInfo.Utc);

    /// <summary>Formats an elapsed time. It's zero if the server's clock was set back in between.</summary>
    public static string FormatDuration(TimeSpan duration) => duration switch
    {
        { Ticks: < 0 } => "0 s",
        { TotalSeconds: < 60 } => $"{(int)duration.TotalSeconds} s",
        { TotalHours: < 1 } => $"{(int)duration.TotalMinutes} min {duration.Seconds} s",
        { TotalDays: < 1 } => $"{(int)duration.TotalHours} h {duration.Minutes} min",
        _ => $"{(int)duration.TotalDays} d {duration.Hours} h",
    };

    /// <summary>Formats minutes and seconds, such as <c>12:05</c>.</summary>
    public static string FormatClock(TimeSpan time) =>
        FormattableString.Invariant($"{(int)time.TotalMinutes}:{time.Seconds:00}");

    /// <summary>Formats the time until an appointment, such as <c>in 2 hours, 5 min</c>.</summary>
    public static string FormatUntil(TimeSpan time) => time switch
    {
        { TotalDays: >= 1 } => $"in {Numbers.Pluralize(time.Days, "day")}, {Numbers.Pluralize(time.Hours, "hour")}",
        { TotalHours: >= 1 } => $"in {Numbers.Pluralize(time.Hours, "hour")}, {time.Minutes} min",
        { TotalSeconds: >= 1 } => $"in {FormatClock(time)}",
        _ => "now",
    };

    /// <summary>Formats an elapsed time as a relative time in the past.</summary>
    public static string FormatAgo(TimeSpan time) => time switch
    {
        { TotalMinutes: < 2 } => "a moment ago",
        { TotalHours: < 2 } => $"{(int)time.TotalMinutes} minutes ago",
        { TotalDays: < 1 } => $"{(int)time.TotalHours} hours ago",
        { TotalDays: < 2 } => "yesterday",
        _ => $"{(int)time.TotalDays} days ago",
    };

    private static string FormatTimeOfDay(DateTimeOffset moment, string clockFormat)
    {
        var format = IsTwelveHour(clockFormat) ? $"{clockFormat} tt" : clockFormat;
        var text = ToLocalTime(moment).ToString(format, CultureInfo.InvariantCulture);
        return VisitorLocale.TimeZone is null ? $"{text} UTC" : text;
    }

    private static bool IsTwelveHour(string clockFormat) => clockFormat.StartsWith('h');

    private static DateTimeOffset ToLocalTime(DateTimeOffset moment) =>
        TimeZoneInfo.ConvertTime(moment, VisitorLocale.TimeZone ?? TimeZoneInfo.Utc);

    private static string Format(DateOnly day, string format) => day.ToString(format, CultureInfo.InvariantCulture);
}
