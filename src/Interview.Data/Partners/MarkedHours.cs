using System.Globalization;

namespace Interview.Data.Partners;

/// <summary>Wall-clock hours as forms and the database have them, such as <c>2027-03-16T12</c>.</summary>
public static class MarkedHours
{
    private const string Format = "yyyy-MM-dd'T'HH";

    /// <summary>The name of an hour.</summary>
    public static string Name(DateTime hour) => hour.ToString(Format, CultureInfo.InvariantCulture);

    /// <summary>The hours with these names; what isn't one is left out.</summary>
    public static IEnumerable<DateTime> Read(IEnumerable<string> names) => names
        .Select(name => DateTime.TryParseExact(name, Format, CultureInfo.InvariantCulture, default, out var hour)
            ? hour
            : (DateTime?)null)
        .OfType<DateTime>();
}
