using System.Text.RegularExpressions;

namespace Interview.Questions;

/// <summary>Finds the most specific address of a citation.</summary>
public static partial class CitationUrls
{
    [GeneratedRegex(@"[\W_]+", RegexOptions.None, matchTimeoutMilliseconds: 1000)]
    private static partial Regex SeparatorRegex { get; }

    [GeneratedRegex(@"(?<=^sections? )\d+(\.\d+)*", RegexOptions.ExplicitCapture, matchTimeoutMilliseconds: 1000)]
    private static partial Regex SectionNumberRegex { get; }

    public static string? Find(Citation citation)
    {
        var source = citation.Source;
        var place = citation.Place ?? "";
        var isRfc = source.Url?.StartsWith("https://www.rfc-editor.org/rfc/", StringComparison.Ordinal) == true;
        if (isRfc && SectionNumberRegex.Match(place) is { Success: true } number)
        {
            return $"{source.Url}#section-{number.Value}";
        }

        var sectionUrl = source.Sections
            .Where(section => ToWords(place).Contains(ToWords(section.Name), StringComparison.OrdinalIgnoreCase))
            .OrderByDescending(section => section.Name.Length)
            .Select(section => section.Url)
            .FirstOrDefault();
        return sectionUrl ?? source.Url;
    }

    /// <summary>Puts a space around each word, so that "chapter 2" doesn't match "chapter 22".</summary>
    private static string ToWords(string text) => SeparatorRegex.Replace($" {text} ", " ");
}
