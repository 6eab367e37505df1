using System.Text.RegularExpressions;
using Interview.Web.Hiring.TeamQuestions;

namespace Interview.Web.Hiring.Sets.Files;

/// <summary>The text of a question file in a folder. Its ID identifies the team's question.</summary>
internal static partial class QuestionFileText
{
    /// <summary>The ID in a file's front matter, or empty if there is none.</summary>
    public static string GetId(string text) => IdRegex().Match(GetFrontMatter(text)).Groups["id"].Value;

    /// <summary>Returns a question file's text with its ID replaced.</summary>
    public static string WithId(string id, string text)
    {
        var frontMatter = GetFrontMatter(text);
        var rest = text[frontMatter.Length..];
        var frontMatterWithoutId = IdRegex().Replace(frontMatter, "", count: 1);
        return ItemText.WithId(id, frontMatterWithoutId + rest);
    }

    private static string GetFrontMatter(string text)
    {
        var end = text.IndexOf("\n---", StringComparison.Ordinal);
        return end > 0 ? text[..(end + 1)] : "";
    }

    [GeneratedRegex(
        "^id:[ \t]*(?<id>[^ \t\n]*)[ \t]*\n",
        RegexOptions.Multiline | RegexOptions.ExplicitCapture | RegexOptions.NonBacktracking)]
    private static partial Regex IdRegex();
}
