using Interview.Data.Partners;
using Interview.Data.Preferences;
using Interview.Practice.Partners;
using Interview.Web.Shared.Controls;

namespace Interview.Web.Interviews.Partners.Finding;

/// <summary>The next seven days in the visitor's time zone, hour by hour.</summary>
internal sealed class AvailabilityWeek
{
    private const int FirstHour = 8;
    private const int LastHour = 21;

    private readonly Dictionary<(DateOnly, int), AvailabilityHour> _hours;

    /// <summary>Builds the week's grid.</summary>
    /// <param name="home">The availability of the user and their potential partners.</param>
    /// <param name="showsNight">Whether to include night hours that no one has selected.</param>
    public AvailabilityWeek(PartnerHome home, DateTimeOffset now, bool showsNight)
    {
        Zone = GetTimeZone(home);
        var zone = TimeZones.Find(Zone)!;
        var marked = FreeTime.Of(home.Hours, TimeZones.Find(home.TimeZone) ?? zone);
        var earliest = now + PartnerFit.ShortNotice;

        // If the earliest possible start is at or after the last daytime hour, the week begins on the next day.
        var firstDay = DateOnly.FromDateTime(TimeZoneInfo.ConvertTime(earliest.AddHours(24 - LastHour), zone).Date);
        Days = [.. Enumerable.Range(0, 7).Select(firstDay.AddDays)];
        var cells = Days.SelectMany(_ => Enumerable.Range(0, 24), (day, hour) => (day, hour));
        _hours = cells.ToDictionary(cell => cell, cell => CreateHour(cell.day.ToDateTime(new TimeOnly(cell.hour, 0))));
        Hours = [.. Enumerable.Range(0, 24).Where(hour => showsNight || IsDaytime(hour) || IsMarkedOnAnyDay(hour))];

        AvailabilityHour CreateHour(DateTime hour)
        {
            if (FreeTime.Of([hour], zone).Periods is not [var time, ..] || time.Start < earliest)
            {
                return new AvailabilityHour(Name: null, IsMarked: false, Others: 0);
            }

            var others = home.Others.Count(
                periods => periods.Any(period => period.Start <= time.Start && time.End <= period.End));
            return new AvailabilityHour(MarkedHours.FormatHour(hour), marked.Contains(time), others);
        }
    }

    /// <summary>The name of its time zone.</summary>
    public string Zone { get; }

    public IReadOnlyList<DateOnly> Days { get; }

    /// <summary>The hours of the day that have a row.</summary>
    public IReadOnlyList<int> Hours { get; }

    public AvailabilityHour this[DateOnly day, int hour] => _hours[(day, hour)];

    /// <summary>The visitor's time zone, or else the one in which they last set their availability.</summary>
    public static string GetTimeZone(PartnerHome home)
    {
        var id = VisitorLocale.TimeZone?.Id;
        if (id is null)
        {
            return home.TimeZone;
        }

        var name = TimeZoneInfo.TryConvertWindowsIdToIanaId(id, out var ianaId) ? ianaId : id;
        return TimeZones.Find(name) is null ? home.TimeZone : name;
    }

    private static bool IsDaytime(int hour) => hour is >= FirstHour and <= LastHour;

    private bool IsMarkedOnAnyDay(int hour) => Days.Any(day => this[day, hour].IsMarked);
}

/// <summary>An hour of the week.</summary>
/// <param name="Name">The form value, or null if the hour is too soon or skipped by a clock change.</param>
/// <param name="IsMarked">Whether the visitor is available.</param>
/// <param name="Others">The number of compatible partners who are available.</param>
internal sealed record AvailabilityHour(string? Name, bool IsMarked, int Others);
