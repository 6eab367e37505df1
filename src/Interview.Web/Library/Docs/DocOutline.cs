using System.Collections.Immutable;
using System.Net;
using System.Text.RegularExpressions;
using Interview.Questions;

namespace Interview.Web.Library.Docs;

/// <summary>A document whose sections can be linked to.</summary>
/// <param name="Parts">Its text, with an id on the heading of each section.</param>
/// <param name="Sections">Those ids and headings, in order.</param>
internal sealed partial record DocOutline(
    ImmutableArray<DocumentPart> Parts, ImmutableArray<(string Place, string Heading)> Sections)
{
    [GeneratedRegex("<h2>(?<heading>.*?)</h2>", RegexOptions.None, matchTimeoutMilliseconds: 1000)]
    private static partial Regex HeadingRegex { get; }

    [GeneratedRegex("<[^>]*>", RegexOptions.None, matchTimeoutMilliseconds: 1000)]
    private static partial Regex TagRegex { get; }

    [GeneratedRegex("[^a-z0-9]+", RegexOptions.None, matchTimeoutMilliseconds: 1000)]
    private static partial Regex SeparatorRegex { get; }

    /// <summary>Gets the URL of a section of the manual.</summary>
    public static string GetUrl(string slug, string heading) => $"/docs/{slug}#{GetAnchor(heading)}";

    public static DocOutline Build(Document document)
    {
        var sections = new List<(string Place, string Heading)>();
        ImmutableArray<DocumentPart> parts =
        [
            .. document.Parts.Select(part => part is TextPart { Text: var text }
                ? new TextPart(new RichText(HeadingRegex.Replace(text.Html, AddAnchor), text.Plain))
                : part),
        ];
        return new DocOutline(parts, [.. sections]);

        string AddAnchor(Match match)
        {
            var html = match.Groups["heading"].Value;
            var heading = WebUtility.HtmlDecode(TagRegex.Replace(html, ""));
            var place = GetAnchor(heading);
            if (sections.Exists(section => section.Place == place))
            {
                place += $"-{sections.Count + 1}";
            }

            sections.Add((place, heading));
            return $"""<h2 id="{place}">{html}</h2>""";
        }
    }

    // The prefix avoids collisions with the layout's IDs.
    private static string GetAnchor(string heading) =>
        SeparatorRegex.Replace($"doc-{heading.ToLowerInvariant()}", "-").TrimEnd('-');
}
