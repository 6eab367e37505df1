using System.Collections.Immutable;
using System.Globalization;

namespace Interview.Data.Preferences;

/// <summary>Maps timestamps to a learner's calendar days, using the time zone they were in at the time.</summary>
/// <remarks>A day ends at 4 a.m., as in Anki, so practice just after midnight counts for the previous day.</remarks>
public sealed class LearnerDays
{
    /// <summary>Enough for more than a year of switching daily between two devices in different zones.</summary>
    private const int MaxZoneChanges = 1000;

    private static readonly TimeSpan DayRolloverTime = TimeSpan.FromHours(4);

    private readonly ImmutableArray<(DateTimeOffset Since, TimeZoneInfo? Zone)> _zoneChanges;

    private LearnerDays(ImmutableArray<(DateTimeOffset Since, TimeZoneInfo? Zone)> changes)
    {
        _zoneChanges = changes;
    }

    /// <summary>The instance for a learner with no time zone history.</summary>
    public static LearnerDays Unknown { get; } = new([]);

    /// <summary>The name of the time zone of the learner's latest visit, if it's known.</summary>
    public string? LatestZone { get; private init; }

    /// <summary>The stored history that this was parsed from.</summary>
    internal string? Source { get; private init; }

    /// <summary>Returns the learner's local day for a timestamp.</summary>
    /// <param name="defaultZone">The time zone to use if the learner has no history.</param>
    public DateOnly GetDay(DateTimeOffset moment, TimeZoneInfo defaultZone) =>
        DateOnly.FromDateTime(ToShiftedTime(moment, defaultZone));

    /// <summary>Gets the start of the day that contains a moment.</summary>
    internal DateTimeOffset GetDayStart(DateTimeOffset moment, TimeZoneInfo defaultZone) =>
        moment - ToShiftedTime(moment, defaultZone).TimeOfDay;

    /// <summary>
    /// Parses the stored history: one line per time zone change, with its time in milliseconds and the zone.
    /// </summary>
    internal static LearnerDays Parse(string? history)
    {
        if (history is null)
        {
            return Unknown;
        }

        var changes = history.Split('\n').Select(ParseZoneChange).Where(change => change.Zone is not null);
        return new LearnerDays([.. changes])
        {
            Source = history,
            LatestZone = history[(history.LastIndexOf(' ') + 1)..],
        };
    }

    /// <summary>Returns the history with the learner's current time zone added, or null if nothing changed.</summary>
    internal static string? AppendZoneChange(string? history, string zone, DateTimeOffset now)
    {
        var changes = history?.Split('\n') ?? [];
        if (changes is [.., var last] && last.EndsWith($" {zone}", StringComparison.Ordinal))
        {
            return null;
        }

        var line = string.Create(CultureInfo.InvariantCulture, $"{now.ToUnixTimeMilliseconds()} {zone}");
        return string.Join('\n', changes.TakeLast(MaxZoneChanges - 1).Append(line));
    }

    /// <summary>Converts a moment to a clock on which the learner's days start at midnight.</summary>
    private DateTime ToShiftedTime(DateTimeOffset moment, TimeZoneInfo defaultZone)
    {
        var zone = _zoneChanges.LastOrDefault(change => change.Since <= moment).Zone
            ?? _zoneChanges.FirstOrDefault().Zone
            ?? defaultZone;
        return TimeZoneInfo.ConvertTime(moment, zone).DateTime - DayRolloverTime;
    }

    private static (DateTimeOffset Since, TimeZoneInfo? Zone) ParseZoneChange(string line)
    {
        var spaceIndex = line.IndexOf(' ', StringComparison.Ordinal);
        var since = long.Parse(line.AsSpan(0, spaceIndex), CultureInfo.InvariantCulture);
        return (DateTimeOffset.FromUnixTimeMilliseconds(since), TimeZones.Find(line[(spaceIndex + 1)..]));
    }
}
