using System.Text.RegularExpressions;

namespace Interview.Exchange.Prompts;

/// <summary>The wording that tells questions from answers.</summary>
internal static partial class PromptSyntax
{
    private const RegexOptions Options = RegexOptions.IgnoreCase | RegexOptions.CultureInvariant
        | RegexOptions.Multiline | RegexOptions.ExplicitCapture | RegexOptions.NonBacktracking;

    private const string Qualifier = "(correct|right|model|expected|sample|suggested|ideal|good|strong|short)";

    /// <summary>Matches a question mark, or a sentence that sets a task.</summary>
    [GeneratedRegex(
        @"\?([\s*_)""”\\]|$)|？|(^|[.:!]\s)[\s*_>]*(please )?(explain|describe|compare|define|discuss|design|write"
            + @"|name|tell|walk|implement|build|estimate|calculate|sketch|outline|propose|list|give|show|find"
            + @"|justify|choose|select|your task)[\s.]",
        Options)]
    public static partial Regex Request { get; }

    /// <summary>Matches the start of text that adds to the question above it.</summary>
    [GeneratedRegex(
        @"\A\W*(assume|suppose|say|imagine|consider|include|hint|note|constraints?|requirements?|given|please"
            + @"|provide|elaborate|if (so|not|yes)|be (specific|brief|concise)|\d+ (points?|marks?|pts))\b",
        Options)]
    public static partial Regex Instruction { get; }

    /// <summary>Matches "Answer:", "(Expected:", and "The answer is", with the answer's first character.</summary>
    [GeneratedRegex(
        @"((?<open>\(|\\?\[)|\n|[.?!？][*_""”)]*\s|\s(-|–|—|->|=>|→)\s)(?<label>[ *_>#✅]*("
            + "(" + Qualifier + @" )?(answers?( key)?|ans\.?|solution|explanation)[*_]*( ?[:：=]| [-–—] |\\?\n)"
            + "|(expected|look(ing)? for|correct( option| choice)?|" + Qualifier + @" responses?)[*_]*:|ans\."
            + "|(the|(the )?" + Qualifier + @") (answer is|answers are)[: ]"
            + @")([*_]+\s)?(\s|\\\n)*)[*_""“($~ -]*[\p{L}\d]",
        Options)]
    public static partial Regex AnswerLabel { get; }

    /// <summary>Matches the "A:" that answers a question.</summary>
    [GeneratedRegex(@"\?[*_\\]*\s+(?<label>[*_]*(?-i:A):[*_]*\s+)\S", Options)]
    public static partial Regex ShortAnswerLabel { get; }

    [GeneratedRegex(@"[(\[](correct|(correct|right) answer)[)\]]|[✅✔✓]|\s(?-i:ANSWER|Answer): ?[a-i]\b", Options)]
    public static partial Regex CorrectMark { get; }

    [GeneratedRegex(@"\A\W*[a-i]([*\\]*$|[.)])", Options)]
    public static partial Regex LetterKey { get; }

    [GeneratedRegex(@"[\s(*][ab] ?\\?[.)](?s:.*)[\s(*][b-d] ?\\?[.)]", Options)]
    public static partial Regex LetteredOptions { get; }

    [GeneratedRegex(
        @"(\n|[.?]\s)[\\*_# ]*(?<text>(q|question) ?\d+[*_]*([.:)]|\\?$).*)|\?[^?]*\n\W*(?<text>q:.*)", Options)]
    public static partial Regex LabeledQuestion { get; }

    [GeneratedRegex(@"(\n|[.?:]\s)[\\*_# ]*(?<text>(?<number>[0-9]{1,4})\\?[.)]\s[^\n?.]*)", Options)]
    public static partial Regex NumberedItem { get; }

    /// <summary>Matches a prompt that opens with a question, goes on with a statement, and asks again.</summary>
    [GeneratedRegex(@"\A[^?.\n]+\?\\?\s+(?<between>[^?]*\w\.)\\?\s+(?<text>[^?.\n]{15,}\?)\W*\z", Options)]
    public static partial Regex SecondQuestion { get; }

    /// <summary>Matches a prompt of three or more lines that each ask something.</summary>
    [GeneratedRegex(@"\A[^?.\n]+\?\\?\n+(?<text>\p{L}.*\?)(\\?\n+\p{L}.*\?)+", Options)]
    public static partial Regex QuestionList { get; }

    /// <summary>Matches what follows the last question mark, in its line or below it.</summary>
    [GeneratedRegex(@"\?[*_]*\\?\s+(?<text>[^?]+)\z", Options)]
    public static partial Regex TextAfterQuestion { get; }

    /// <summary>Matches a final "- durability", "[durability]", or "True" after a task, or any "=> 5432".</summary>
    [GeneratedRegex(
        @"([.?][*_]* +(?<text>(-+|[–—→=]|\\?[-=]\\?>) +(?<answer>[^?\n]+)|\\?\[(?<answer>[^?\n\]]+?)\\?\]\.?)"
            + @"|\A(name|define|describe|explain|list) [^:?\n]+? (?<text>[-–—] +(?<answer>[^?\n]+))"
            + @"|\Aname [^:?\n]+(?<text>: +(?<answer>[^?\n]+))"
            + @"|\. +(?<text>(?<answer>true|false)\.?)| (?<text>=\\?> +(?<answer>[^?\n]+)))\z",
        Options)]
    public static partial Regex SetOffAnswer { get; }

    [GeneratedRegex(@"```(?s:.*?)```|`[^`\n]+`|^\|.*|!\[.*?\)|\\?\[image\b[^\]]*\]", Options)]
    private static partial Regex Exhibit { get; }

    /// <summary>Replaces code, tables, and pictures with as many zeros, so that their words match nothing.</summary>
    public static string MaskExhibits(string markdown) =>
        Exhibit.Replace(markdown, match => new string('0', match.Length));
}
