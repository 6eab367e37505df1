using System.Text.RegularExpressions;

namespace Interview.Exchange.MarkdownLists;

/// <summary>The conventions that people use in Markdown lists of questions.</summary>
public static partial class ListSyntax
{
    private const RegexOptions Options = RegexOptions.IgnoreCase | RegexOptions.CultureInvariant
        | RegexOptions.ExplicitCapture | RegexOptions.NonBacktracking;

    private const string TrueOrFalse = "(true( or | ?/ ?|-)false|t ?/ ?f)";
    private const string CorrectMark = @"([(\[](correct|(correct|right) answer)[)\]]|(<-+|←) ?correct( answer)?)";

    /// <summary>Says for each line whether it's part of a fenced code block.</summary>
    internal static IEnumerable<(string Text, bool IsCode)> MarkCode(IEnumerable<string> lines)
    {
        var openFence = "";
        foreach (var line in lines)
        {
            // An unclosed fence must not swallow the questions that follow it.
            if (openFence.Length > 0 && NumberedHeadingRegex().IsMatch(line))
            {
                openFence = "";
            }

            var fence = FenceRegex().Match(line).Groups["fence"].Value;
            yield return (line, openFence.Length > 0 || fence.Length > 0);
            if (openFence.Length == 0)
            {
                openFence = fence;
            }
            else if (fence.StartsWith(openFence, StringComparison.Ordinal) && line.Trim() == fence)
            {
                openFence = "";
            }
        }
    }

    [GeneratedRegex(@"^ {0,3}(?<number>\d+\.\s+)?(?<level>#{1,6})\s+(?<text>.*)", Options)]
    public static partial Regex HeadingRegex();

    [GeneratedRegex(@"^\s*(<details[^>]*>\s*)?<summary[^>]*>(?<text>.*)", Options)]
    public static partial Regex SummaryRegex();

    /// <summary>Matches "1.", "Q1.", "Question 1:", and "Q:".</summary>
    [GeneratedRegex(@"^((?<label>Q|Question)(\s*[.#-]?\s*\d+([.:)]|\s|$)|\.|\s?:)|\d+\\?[.):](\s|$))\s*", Options)]
    public static partial Regex NumberRegex();

    /// <summary>Matches "12.What", whose number has no space after it.</summary>
    [GeneratedRegex(@"^(?<number>\d+\.)(?<word>\p{Lu}\p{Ll})", Options & ~RegexOptions.IgnoreCase)]
    public static partial Regex TightNumberRegex();

    [GeneratedRegex(@"^(\*\*|<b>|<strong>)(?<bold>.+?)(\*\*|</b>|</strong>)(?<rest>.*)", Options)]
    public static partial Regex BoldRegex();

    [GeneratedRegex(
        @"[?？]|^(what|why|how|when|which|who|explain|describe|compare|define|discuss|design|write"
            + @"|name|tell|true or false)\s",
        Options)]
    public static partial Regex AsksRegex();

    /// <summary>Matches "True or false:" or "T/F" at the start of a prompt or as its last sentence.</summary>
    [GeneratedRegex(@"^\W*" + TrueOrFalse + @"\b|[.(]\s*" + TrueOrFalse + @"\W*$", Options)]
    public static partial Regex TrueOrFalseRegex();

    /// <summary>
    /// Matches a final "(false)", "[F]", "- False", or ". True", with the end of the sentence before it.
    /// </summary>
    [GeneratedRegex(
        @"((?<end>[.?!])?\s+[*_]*([(\[](answer: ?)?(?<key>true|false|t|f)[)\]]|[-–—→] (?<key>true|false))"
            + @"|(?<end>[.?!]) +[*_]*(?<key>true|false))[*_.\s]*$",
        Options)]
    public static partial Regex TrailingKeyRegex();

    /// <summary>Matches the end of "POST is idempotent. (false)".</summary>
    [GeneratedRegex(@"[.?!]\s+[*_]*[(\[](answer: ?)?(true|false)[)\]][*_.\s]*$", Options)]
    public static partial Regex KeyedStatementRegex();

    [GeneratedRegex(@"^\**-?[0-9][0-9,.]*\**$", Options)]
    public static partial Regex BareNumberRegex();

    /// <summary>Matches a bullet, or a label such as "2)" or "b." anywhere in a line.</summary>
    [GeneratedRegex(@"\n\s*[-*+•]\s|[\s(\[*][1-9a-i]([)\]]|[.:]\s)", Options)]
    public static partial Regex OptionLabelRegex();

    /// <summary>Matches the "(correct)" or "&lt;- correct" that ends an option.</summary>
    [GeneratedRegex(
        @"\s+(" + CorrectMark + @"|\*+" + CorrectMark + @"\*+|_+" + CorrectMark + @"_+)\.?(?<bold>\*\*)?\s*$", Options)]
    public static partial Regex CorrectMarkRegex();

    [GeneratedRegex(@"\s+[*_]*[(\[](incorrect|wrong)( answer)?[)\]][*_.\s]*$", Options)]
    public static partial Regex WrongMarkRegex();

    [GeneratedRegex(@"^\s*([-*+•]|(?<number>[1-9])[.)])\s+(?<text>.*)", Options)]
    public static partial Regex ListItemRegex();

    [GeneratedRegex(@"^\s*([-*+]|\d+\.)\s+\[(?<mark>[ x]?)\](\s+|$)(?<text>.*)", Options)]
    public static partial Regex TaskOptionRegex();

    /// <summary>Matches "b) 429", and "*b) 429", whose star marks it as correct.</summary>
    [GeneratedRegex(
        @"^\s*([-*+]\s+)?((?<bold>\*\*)|(?<mark>\*))?\(?(?<letter>[a-i])[.):](?<end>\*\*)?(\s+|$)(?<text>.*)", Options)]
    public static partial Regex LetterOptionRegex();

    [GeneratedRegex(
        @"^[^\w`]*((show|view|see|reveal|click|to|for|the|correct|right|model)\s+)*(answers?|ans)[*_\s]*"
            + @"([:：][*_]*\s*(?<text>.*)|\W*)$",
        Options)]
    public static partial Regex AnswerLabelRegex();

    [GeneratedRegex(@"^[\s#*_]*((correct )?answers|answer (key|sheet)|key|solutions)[\s*_:]*$", Options)]
    public static partial Regex EndKeyLabelRegex();

    /// <summary>Matches "1. b", "Q2: Disk", and "3-a".</summary>
    [GeneratedRegex(@"^\**Q?(?<number>[0-9]{1,4})\**( ?[-–=:)]|\.\**\s)\**\s*(?<text>\S.*)", Options)]
    public static partial Regex EndKeyEntryRegex();

    /// <summary>Matches a numbered line whose bold is mistyped, such as "** 2. Why?**" or "2.** Why?**".</summary>
    [GeneratedRegex(
        @"^(( \*\*|\*\* +|\*\*\*|\*|__)(?<number>[0-9]+[.)])|(?<number>[0-9]+[.)])\*\*) +(?<text>[^*]*?)[*_ ]*$",
        Options)]
    public static partial Regex BrokenBoldRegex();

    /// <summary>Matches "The correct answer is B" and "Correct: B", which are keys only below options.</summary>
    [GeneratedRegex(
        @"^[^\w`]*((the )?((correct|right) )?(answer|option|choice)s? (is|are)(:[*_]*|\s)"
            + @"|(correct( option| choice)?|solution|key)[*_]*:[*_]*|ans(wer)?[*_]*(\.| ?[-–=]))\s*(?<text>.*)",
        Options)]
    public static partial Regex KeySentenceRegex();

    [GeneratedRegex(@"^\s*(?<number>[1-9])[.)]\s+(?<text>.*)", Options)]
    public static partial Regex NumberOptionRegex();

    /// <summary>Matches the keys "2" and "2. Three".</summary>
    [GeneratedRegex(@"^[*( ]*(option )?(?<number>[1-9])([.)* ]*$|[.)]\**\s+(?<text>.*))", Options)]
    public static partial Regex NumberKeyRegex();

    /// <summary>Matches the label in "Why lock? **Answer: Races.**", with the end of the sentence before it.</summary>
    [GeneratedRegex(@"(?<end>[.?])\s+(?<bold>\*\*)?(?-i:Answer):(\*\*)?", Options)]
    public static partial Regex InlineAnswerRegex();

    [GeneratedRegex(@"^[\s>*_#-]*(explanation|reasoning|rationale)[*_]*(:[*_]*\s*|\s*$)", Options)]
    public static partial Regex ExplanationLabelRegex();

    [GeneratedRegex(
        @"^[\s>*_#+-]*((?<followUps>follow[- ]?ups?( questions?)?)|(?<redFlags>red flags?)|rubric|(what to )?look for)"
            + @"[*_]*(:[*_]*\s*(?<text>.*)|\s*)$",
        Options)]
    public static partial Regex NotesLabelRegex();

    [GeneratedRegex(@"^\s*([-*+•]|\d+[.)])\s+", Options)]
    public static partial Regex BulletRegex();

    [GeneratedRegex(@"\[\W*\]\(#[^)]*\)", Options)]
    public static partial Regex ArrowLinkRegex();

    /// <summary>Matches the tags that fold an answer away, with the formatting next to them.</summary>
    [GeneratedRegex(@"(</(b|p|strong)>\s*)*</?(details|summary)(\s[^>]*)?>(\s*<(b|p|strong|br\s*/?)>)*", Options)]
    public static partial Regex FoldTagsRegex();

    /// <summary>Matches a horizontal rule, a lone tag, or a link within the page, such as "Back to top".</summary>
    [GeneratedRegex(
        @"^\s*(---+|\*\*\*+|</?(p|b|br|hr)\s*/?>|[^\w\[]*(\d+\.\s+)?\[.*\]\(#.*\)\W*"
            + @"|(<[^>]*>)*<a href=""#[^>]*>[^<]*(</\w+>)+)\s*$",
        Options)]
    public static partial Regex NavigationRegex();

    [GeneratedRegex(@"^\s*(?<fence>```+|~~~+)[^`]*$", Options)]
    public static partial Regex FenceRegex();

    [GeneratedRegex(@"^(#{2,6} Q\.?\s?\d*\.|\d+\.\s+#{2,6} |#{2,6} \d+\..*\?)", Options)]
    private static partial Regex NumberedHeadingRegex();
}
