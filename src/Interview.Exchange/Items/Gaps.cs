using System.Collections.Immutable;
using System.Net;
using System.Text.RegularExpressions;
using Interview.Exchange.Markup;
using Interview.Questions.Kinds.Cloze;

namespace Interview.Exchange.Items;

/// <summary>The gaps of a text, written <c>{{right|also right}}</c>.</summary>
internal static partial class Gaps
{
    /// <summary>The placeholder for a gap that the syntax can't represent.</summary>
    public const string Impossible = "\uE101";

    /// <summary>The prompt of a question of the bank, with its gaps.</summary>
    public static string GetPrompt(ClozeQuestion question)
    {
        var texts = question.Prompt.Html.Split(ClozeQuestion.GapHtml);

        // With a word list, only listed words can be answers.
        var gaps = question.Gaps.Select(gap => WebUtility.HtmlEncode(
            Format(question.Words.IsEmpty ? gap.Answers : question.Words.Where(gap.Takes))));
        return Markdown.FromHtml(texts[0] + string.Concat(gaps.Zip(texts.Skip(1), (gap, text) => gap + text)));
    }

    /// <summary>Formats a gap, or returns <see cref="Impossible"/> for no answers or reserved characters.</summary>
    public static string Format(params IEnumerable<string> answers)
    {
        var written = answers.ToList();
        if (written.Count == 0 || written.Exists(answer => answer.AsSpan().ContainsAny('{', '}', '|')))
        {
            return Impossible;
        }

        return "{{" + string.Join('|', written) + "}}";
    }

    /// <summary>Replaces gaps with ellipses, and drops a trailing gap.</summary>
    public static string Hide(string text) => WrittenGapRegex().Replace(text, "…").TrimEnd('…', ' ', '\n');

    /// <summary>How many gaps a text has.</summary>
    public static int Count(string text) => WrittenGapRegex().Count(text);

    /// <summary>Writes the gaps of a text another way.</summary>
    /// <param name="html">The text as HTML.</param>
    /// <param name="write">Returns the HTML for a gap, given its plain-text answers.</param>
    public static string Replace(string html, Func<ImmutableArray<string>, string> write) =>
        WrittenGapRegex()
            .Replace(html, gap => write([.. WebUtility.HtmlDecode(gap.Groups["answers"].Value).Split('|')]));

    /// <summary>Returns the text around the first gap, and that gap's answers as plain text.</summary>
    public static (string Before, ImmutableArray<string> Answers, string After) Cut(string text)
    {
        var gap = WrittenGapRegex().Match(text);
        return (
            text[..gap.Index],
            [.. Escaping.Unescape(gap.Groups["answers"].Value).Split('|')],
            text[(gap.Index + gap.Length)..]);
    }

    [GeneratedRegex(@"\{\{(?<answers>[^{}]*)\}\}", RegexOptions.ExplicitCapture | RegexOptions.NonBacktracking)]
    private static partial Regex WrittenGapRegex();
}
