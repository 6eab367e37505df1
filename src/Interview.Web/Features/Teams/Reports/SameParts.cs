using System.Globalization;
using Interview.Data.Teams.Reports;

namespace Interview.Web.Features.Teams.Reports;

/// <summary>Which reworded parts of a question are still the same, as a form says it: <c>2-0</c> for each.</summary>
internal static class SameParts
{
    /// <summary>Says that a part is gone.</summary>
    public const string None = "no";

    public static string Write(QuestionPart before, QuestionPart after) => $"{before.Place}-{after.Place}";

    /// <summary>The new place for each old one; what is no pair says nothing.</summary>
    public static Dictionary<int, int> Read(IEnumerable<string?> pairs)
    {
        var same = new Dictionary<int, int>();
        foreach (var pair in pairs)
        {
            if (pair?.Split('-').Select(Place).ToList() is [{ } before, { } after])
            {
                same[before] = after;
            }
        }

        return same;
    }

    private static int? Place(string text) =>
        byte.TryParse(text, NumberStyles.None, CultureInfo.InvariantCulture, out var place) ? place : null;
}
