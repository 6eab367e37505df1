using System.Globalization;
using Interview.Web.Shared.Controls;

namespace Interview.Web.Hiring.Inviting;

/// <summary>Converts date and time form values in the visitor's time zone.</summary>
internal static class LocalTimeInput
{
    private const string Format = "yyyy-MM-dd'T'HH:mm";

    private static TimeZoneInfo Zone => VisitorLocale.TimeZone ?? TimeZoneInfo.Utc;

    public static string ToInputValue(DateTimeOffset moment) =>
        TimeZoneInfo.ConvertTime(moment, Zone).ToString(Format, CultureInfo.InvariantCulture);

    /// <summary>The time in UTC, or null if the text isn't a date and time in this century.</summary>
    public static DateTimeOffset? Parse(string? text)
    {
        if (DateTime.TryParseExact(text, Format, CultureInfo.InvariantCulture, DateTimeStyles.None, out var local)
            && local.Year is >= 2000 and < 2100)
        {
            return new DateTimeOffset(local, Zone.GetUtcOffset(local)).ToUniversalTime();
        }

        return null;
    }
}
