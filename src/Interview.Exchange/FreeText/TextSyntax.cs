using System.Text.RegularExpressions;

namespace Interview.Exchange.FreeText;

/// <summary>The labels and marks that people type in lists of questions.</summary>
public static partial class TextSyntax
{
    private const RegexOptions Options = RegexOptions.IgnoreCase | RegexOptions.CultureInvariant
        | RegexOptions.ExplicitCapture | RegexOptions.NonBacktracking;

    private const string Decoration = @"^[^\w`""(\[]*_*";
    private const string Colon = @"[*_\s]*([:：][*_]*\s*|[.\s*_]*$)";
    private const string TrueOrFalse = "(true( or | ?/ ?|-)false|t ?/ ?f)";

    [GeneratedRegex(@"^\s*([-*+•]|\d+[.)])\s+", Options)]
    public static partial Regex Bullet { get; }

    /// <summary>Matches a heading, code, bold text, a checkbox, a link, or a tag that only Markdown has.</summary>
    [GeneratedRegex(
        @"^\s*(\d+\. +)?#{1,6} |`.*`|^\s*(```|~~~|<details)|(^|\s)\*\*\S.*\*\*"
            + @"|^\s*[-*+] \[[ x]\]|\]\(\S+\)|</(details|b|p)>",
        Options | RegexOptions.Multiline)]
    internal static partial Regex MarkdownSign { get; }

    /// <summary>Matches "1.", "1.2", "Q1.", "Question 1:", and "Q:".</summary>
    [GeneratedRegex(
        @"^[*_\s]*((?<label>Q|Ques|Question)(\s*[.#:-]?\s*(?<number>[0-9]{1,6})(\s?[.:)]+|\s[-–—]|\b)|\.|[*_]*\s?[:)])"
            + @"|\(?(?<number>[0-9]{1,6})\\?[.):]+(\s|$|\*\*)|(?<number>[0-9]{1,4}) [-–] (?<word>\p{L})"
            + @"|(🔟|[0-9]\uFE0F?\u20E3)+"
            + @"|([0-9]{1,3}\.(?<number>[0-9]{1,3})\.? +|(?<number>[0-9]{1,6})[.)])(?-i:(?<word>\p{Lu}\p{Ll})))",
        Options)]
    internal static partial Regex Number { get; }

    [GeneratedRegex(@"^([-*+]|\d+\.)\s+\[(?<mark>[ x]?)\](\s+|$)", Options)]
    internal static partial Regex Task { get; }

    /// <summary>Matches "b) ", "- **B.** ", and "*b) ". Without a space, the option's text starts at "text".</summary>
    [GeneratedRegex(
        @"^([-*+•]\s+)?([✅✔✓☑❌✗✘]\uFE0F?\s*)?\*{0,2}\(?(?<letter>[a-z])([.):]\**(\s+|$)|[.)](?<text>[^.][^.]|[^.]$))",
        Options)]
    internal static partial Regex Option { get; }

    /// <summary>Matches an option's letter in the middle of a line.</summary>
    [GeneratedRegex(@"\s\*{0,2}\(?(?<letter>[a-i])[.)]\**\s", Options)]
    internal static partial Regex InnerOption { get; }

    [GeneratedRegex(
        Decoration + @"(((show|view|see|reveal|click|here|to|for|the|correct|right|model|sample|expected)\s+)*"
            + @"(answers?( key)?|ans|solution)(\(s\))?( ?#?[0-9]+)?" + Colon
            + @"|ans(wer)?[*_]*((\.|\)| ?[-–=])[*_]*\s| ?[-=]+>)|(?-i:A)[0-9]{1,4}[.:)][*_]*\s)",
        Options)]
    internal static partial Regex Answer { get; }

    [GeneratedRegex(
        Decoration + @"((the )?((correct|right) )?(answer|option|choice)s? (is|are)(:[*_]*|\s)"
            + @"|(correct( options?| choices?)?|key)[*_]*:[*_]*)\s*",
        Options)]
    internal static partial Regex KeySentence { get; }

    /// <summary>Matches the "Answer:" in "Why lock? Answer: Races" as its label.</summary>
    [GeneratedRegex(@"[.?][*_]*\s+(?<label>(\*\*)?(?-i:Answer):)", Options)]
    internal static partial Regex InnerAnswer { get; }

    /// <summary>Matches the end of "POST is safe. (false)" and of "True or false: POST is safe - False".</summary>
    [GeneratedRegex(
        @"([.?!]\s+(?<label>[*_]*[(\[](answer: ?)?(?<key>true|false)[)\]])|^\W*" + TrueOrFalse
            + @"\b.*[.?!]\s+(?<label>[*_]*[(\[]?(?<key>true|false|t|f)[)\]]?)|^\W*" + TrueOrFalse
            + @"\b.*\s(?<label>[-–—→] (?<key>true|false)))[*_.\s]*$",
        Options)]
    internal static partial Regex TruthValue { get; }

    [GeneratedRegex(@"^\W*" + TrueOrFalse + @"\b|[.(]\s*" + TrueOrFalse + @"\W*$", Options)]
    internal static partial Regex TrueOrFalsePrompt { get; }

    /// <summary>Matches an explanation's label, or a reference, whose label is part of its "text".</summary>
    [GeneratedRegex(
        Decoration + @"((show |detailed |answer[_ ])?explanation|reason(ing)?|rationale|(general[_ ])?feedback)" + Colon
            + @"|^(?<text>[^\w`]*((references?|sources?|note)[*_]*:|\[[^\]]*\]\([^#]\S*\)\W*$|https?://\S+$))",
        Options)]
    internal static partial Regex Explanation { get; }

    [GeneratedRegex(
        Decoration + "((?<followUps>follow[- ]?ups?( questions?)?)|(?<redFlags>red flags?)|rubric|(what to )?look for)"
            + Colon,
        Options)]
    internal static partial Regex Notes { get; }

    [GeneratedRegex(
        Decoration + @"(score|points?|marks?|tags?|hint|difficulty|level|category|topic|domain|type)[*_]*\s?[:：]",
        Options)]
    internal static partial Regex Detail { get; }

    /// <summary>Matches a line that only lays others out: "Options:", an empty quote, or a lone tag.</summary>
    [GeneratedRegex(
        @"^(>|[-*_#\s]*(answer )?(options|choices)[*_]*:[*_]*|(\*\*|#+ )options\**"
            + @"|(</?(p|b|br|strong|div)(\s[^>]*)?/?>\s*)+)$",
        Options)]
    internal static partial Regex Layout { get; }

    [GeneratedRegex(@"^((-\s*){3,}|(\*\s*){3,}|_{3,}|={3,}|<hr\s*/?>)$", Options)]
    internal static partial Regex Rule { get; }

    /// <summary>Matches a link within the page, such as "Back to top" or an entry of a table of contents.</summary>
    [GeneratedRegex(
        @"^([^\w\[]*(\d+\.?\W+)?\[.*\]\(#.*\)\W*|[-*+] \[.*\]\(\S*#\S*\)|(<[^>]*>)*<a href=""#[^>]*>[^<]*(</\w+>)+)$",
        Options)]
    internal static partial Regex PageLink { get; }

    /// <summary>Matches a tag that folds text away, with the formatting around it.</summary>
    [GeneratedRegex(
        @"(</(b|p|strong)>\s*)*<(?<tag>/?(details|summary))(\s[^>]*)?>(\s*<(b|p|strong|br\s*/?)>)*", Options)]
    internal static partial Regex FoldTag { get; }

    /// <summary>Returns a line's text without its number or bullet, and without the bold around it.</summary>
    public static string GetText(string line) => SpanClassifier.Classify(new TextSpan(1, line)).Text;
}
