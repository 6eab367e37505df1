using System.Collections.Immutable;
using System.Globalization;

namespace Interview.Questions.Kinds;

/// <summary>Reads and rewrites comma-separated positions, such as <c>0,3</c>.</summary>
public static class Positions
{
    /// <summary>An entry that no question accepts.</summary>
    internal const string Invalid = "?";

    /// <summary>Parses the entries that aren't empty. One that isn't a position becomes null.</summary>
    public static IEnumerable<int?> Parse(string text) =>
        text.Split(',', StringSplitOptions.RemoveEmptyEntries).Select(ParseEntry);

    public static string Format(int position) => position.ToString(CultureInfo.InvariantCulture);

    /// <summary>Converts screen positions to file positions.</summary>
    internal static string ToFile(string shown, ImmutableArray<int> order) =>
        Map(shown, index => index < order.Length ? Format(order[index]) : Invalid);

    /// <summary>Replaces each position. An empty entry stays empty.</summary>
    internal static string Map(string text, Func<int, string> replace)
    {
        return string.Join(',', text.Split(',').Select(MapEntry));

        string MapEntry(string entry)
        {
            if (entry.Length == 0)
            {
                return "";
            }

            return ParseEntry(entry) is { } position ? replace(position) : Invalid;
        }
    }

    /// <summary>Reorders the entries; there is one per option.</summary>
    internal static string Reorder(string text, IEnumerable<int> order)
    {
        var entries = text.Split(',');
        return string.Join(',', order.Select(index => index < entries.Length ? entries[index] : Invalid));
    }

    private static int? ParseEntry(string entry) =>
        int.TryParse(entry, NumberStyles.None, CultureInfo.InvariantCulture, out var position) ? position : null;
}
