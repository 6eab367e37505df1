using System.Globalization;

namespace Interview.Data.Partners;

/// <summary>Formats and parses the local hours used in forms and the database, such as <c>2027-03-16T12</c>.</summary>
public static class MarkedHours
{
    private const string Format = "yyyy-MM-dd'T'HH";

    /// <summary>Formats a local hour, such as <c>2027-03-16T12</c>.</summary>
    public static string FormatHour(DateTime hour) => hour.ToString(Format, CultureInfo.InvariantCulture);

    /// <summary>Parses local hours, skipping invalid values.</summary>
    public static IEnumerable<DateTime> Parse(IEnumerable<string> names)
    {
        foreach (var name in names)
        {
            if (DateTime.TryParseExact(name, Format, CultureInfo.InvariantCulture, DateTimeStyles.None, out var hour))
            {
                yield return hour;
            }
        }
    }
}
