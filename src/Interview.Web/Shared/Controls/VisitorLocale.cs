using System.Globalization;
using Interview.Playback.Formatting;

namespace Interview.Web.Shared.Controls;

/// <summary>The current visitor's culture and time zone.</summary>
/// <remarks>
/// These flow with the request or circuit. Display text uses them through <see cref="Numbers"/> and
/// <see cref="TimeText"/>. Everything else uses the current culture, which is invariant, so URLs, attributes, drawings,
/// and round-tripped values need no special handling.
/// </remarks>
internal static class VisitorLocale
{
    private static readonly AsyncLocal<TimeZoneInfo?> CurrentTimeZone = new();

    /// <summary>The culture that the browser asks for.</summary>
    public static CultureInfo Culture => CultureInfo.CurrentUICulture;

    /// <summary>The time zone from the user's settings, or else the browser's. Null if neither is known.</summary>
    public static TimeZoneInfo? TimeZone
    {
        get => CurrentTimeZone.Value;
        set => CurrentTimeZone.Value = value;
    }
}
