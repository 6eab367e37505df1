using System.Globalization;
using Interview.Data.Teams.Reports;
using Interview.Web.Shared.Controls;

namespace Interview.Web.Hiring.Reports;

/// <summary>Maps a question's parts to their reworded versions, posted as pairs such as <c>2-0</c>.</summary>
internal static class PartMapping
{
    /// <summary>The choices for an old part: one of the new parts, or removed.</summary>
    public static IEnumerable<SelectOption> ListOptions(QuestionPart before, IEnumerable<QuestionPart> choices) =>
    [
        new("", "Choose…"),
        .. choices.Select(after => new SelectOption($"{before.Index}-{after.Index}", $"Yes: {after.Text}")),
        new("no", "No"),
    ];

    /// <summary>Maps each old index to its new one, ignoring malformed pairs.</summary>
    public static Dictionary<int, int> Parse(IEnumerable<string?> pairs)
    {
        var newIndexes = new Dictionary<int, int>();
        foreach (var pair in pairs)
        {
            var indexes = pair?.Split('-').Select(ParseIndex).ToList();
            if (indexes is [int oldIndex, int newIndex])
            {
                newIndexes[oldIndex] = newIndex;
            }
        }

        return newIndexes;
    }

    private static int? ParseIndex(string text) =>
        byte.TryParse(text, NumberStyles.None, CultureInfo.InvariantCulture, out var index) ? index : null;
}
