using System.Collections.Immutable;
using System.Globalization;
using System.Net;
using System.Text.RegularExpressions;
using System.Xml.Linq;
using Interview.Exchange.Items;

namespace Interview.Exchange.MoodleXml;

/// <summary>Reads "Select missing words" and "Drag and drop into text", where <c>[[2]]</c> is choice 2.</summary>
internal static partial class MissingWords
{
    public static (string Html, ImmutableArray<string> Words) Read(string html, XElement question, Action<string> lose)
    {
        var choices = question.Elements("selectoption").Concat(question.Elements("dragbox")).ToList();
        var groupCount = choices.DistinctBy(choice => choice.Element("group")?.Value, StringComparer.Ordinal).Count();
        if (groupCount > 1)
        {
            lose("The groups of choices were merged, so every gap offers all the words.");
        }

        var words = choices.ConvertAll(choice => WebUtility.HtmlDecode(choice.Element("text")?.Value ?? "").Trim());
        var text = PlaceholderRegex().Replace(html, gap =>
        {
            var choiceNumber = int.Parse(gap.ValueSpan[2..^2], CultureInfo.InvariantCulture);
            var word = words.ElementAtOrDefault(choiceNumber - 1)
                ?? throw new UnreadableException($"The gap {gap.Value} has no choice.");
            return WebUtility.HtmlEncode(Gaps.Format(word));
        });
        return (text, [.. new SortedSet<string>(words.Where(word => word != ""), StringComparer.OrdinalIgnoreCase)]);
    }

    [GeneratedRegex(@"\[\[[0-9]+\]\]", RegexOptions.NonBacktracking)]
    private static partial Regex PlaceholderRegex();
}
