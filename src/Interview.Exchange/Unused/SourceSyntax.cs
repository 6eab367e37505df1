using System.Net;
using System.Text.RegularExpressions;
using Interview.Exchange.Markup;

namespace Interview.Exchange.Unused;

/// <summary>Removes what a reader converts rather than copies. See <see cref="SourceText.Content"/>.</summary>
internal static partial class SourceSyntax
{
    private const RegexOptions Options = RegexOptions.IgnoreCase | RegexOptions.CultureInvariant
        | RegexOptions.Singleline | RegexOptions.ExplicitCapture | RegexOptions.NonBacktracking;

    /// <summary>Removes tags, formulas, and the targets of links.</summary>
    public static string RemoveMarkup(string text)
    {
        if (text.AsSpan().IndexOfAny(@"<&\$[") < 0)
        {
            return text;
        }

        return TexText.RemoveFormulas(WebUtility.HtmlDecode(MarkupRegex().Replace(text, " ")));
    }

    /// <summary>Removes numbers, for formats in which they're also weights, ranges, and positions.</summary>
    public static string RemoveNumbers(string text) => NumberRegex().Replace(text, " ");

    /// <summary>Creates the source for a field of an XML file or an Anki note.</summary>
    public static SourceText FromHtml(int line, string html)
    {
        var visible = StyleRegex().Replace(html, " ");
        return new SourceText(line, Markdown.WithoutTags(visible)) { Content = RemoveNumbers(RemoveMarkup(visible)) };
    }

    [GeneratedRegex(@"<su[bp]>.{0,40}?</su[bp]>|<math.*?</math>|</?[a-z][^<>]*>|\]\([^()]*\)", Options)]
    private static partial Regex MarkupRegex();

    // Word processors leave these in pasted HTML.
    [GeneratedRegex("<style.*?</style>|<script.*?</script>|<!--.*?-->", Options)]
    private static partial Regex StyleRegex();

    [GeneratedRegex(@"\d+", Options)]
    private static partial Regex NumberRegex();
}
