using System.Globalization;
using Interview.Practice.Partners;

namespace Interview.Practice.Tests.Partners;

/// <summary>Builders for people and times. Days are in March 2027, which begins on a Monday.</summary>
internal static class People
{
    public static TimeZoneInfo NewYork { get; } = TimeZoneInfo.FindSystemTimeZoneById("America/New_York");

    public static TimeZoneInfo Berlin { get; } = TimeZoneInfo.FindSystemTimeZoneById("Europe/Berlin");

    public static DateTimeOffset Monday => At(1, 0);

    public static DateTimeOffset At(int day, double hour) =>
        new DateTimeOffset(2027, 3, day, 0, 0, 0, TimeSpan.Zero).AddHours(hour);

    public static IEnumerable<DateTime> Hours(int day, int from, int to, int month = 3) =>
        Enumerable.Range(from, to - from).Select(hour => new DateOnly(2027, month, day).ToDateTime(new(hour, 0)));

    public static Guid Id(int number) => Guid.Parse(number.ToString("x32", CultureInfo.InvariantCulture));

    /// <summary>A senior engineer; one with a lower number has waited longer.</summary>
    public static Seeker Senior(int number, IEnumerable<DateTime> hours, TimeZoneInfo? zone = null) =>
        new(Id(number), 1, FreeTime.Of(hours, zone ?? TimeZoneInfo.Utc), Monday.AddMinutes(number - 100))
        {
            Zone = zone ?? TimeZoneInfo.Utc,
        };

    /// <summary>Creates a senior engineer who's available on Tuesday from 6 to 8 PM.</summary>
    public static Seeker Senior(int number) => Senior(number, Hours(2, 18, 20));
}
