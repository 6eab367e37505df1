using System.Text.RegularExpressions;

namespace Interview.Exchange.Prompts;

/// <summary>The wording that tells questions from answers.</summary>
internal static partial class PromptSyntax
{
    private const RegexOptions Options = RegexOptions.IgnoreCase | RegexOptions.CultureInvariant
        | RegexOptions.Multiline | RegexOptions.ExplicitCapture | RegexOptions.NonBacktracking;

    private const string Qualifier = "(correct|right|model|expected|sample|suggested|ideal|good|strong|short)";

    /// <summary>Matches a question mark, a task, a blank to fill, or a question that lacks its mark.</summary>
    [GeneratedRegex(
        @"\?([\s*_)""”\\<]|$)|？|_{4}|(^|[.:!]\s)[\s*_>(]*(please |briefly )?((explain|describe|compare|define|discuss"
            + @"|tell|walk|talk|implement|calculate|propose|justify|differentiate|distinguish|your task)[\s.]"
            + @"|(design|write|name|build|estimate|sketch|outline|list|give|show|find|choose|select|mention) "
            + @"(an?|the|some|all|any|one|two|three|four|five|few|how|what|me|your|out|down|\d+)\b)"
            + @"|\A(what|why|how|when|which|who|where|differences? between)\b[^.:\n]*\z"
            + @"|\A(what|why) (is|are) [^.\n]*\.\z|\A\W*(true( or |/)false|t/f)\b",
        Options)]
    private static partial Regex Request { get; }

    /// <summary>Matches the start of text that adds to the question above it.</summary>
    [GeneratedRegex(
        @"\A\W*(assume|suppose|say|imagine|consider|include|hint|note|constraints?|requirements?|given|please"
            + @"|provide|elaborate|if (so|not|yes)|be (specific|brief|concise)|\d+ (points?|marks?|pts))\b",
        Options)]
    private static partial Regex Instruction { get; }

    /// <summary>Matches "Answer:", "(Expected:", and "The answer is", with the answer's first character.</summary>
    [GeneratedRegex(
        @"((?<open>\(|\\?\[)|\n|[.?!？][*_""”)]*\s|\s(-|–|—|->|=>|→)\s)(?<label>[ *_>#✅]*("
            + "(" + Qualifier + @" )?(answers?( key)?|ans\.?|solution|explanation)[*_]*( ?[:：=]| [-–—] |\\?\n)"
            + "|(expected|look(ing)? for|correct( option| choice)?|" + Qualifier + @" responses?)[*_]*:|ans\."
            + "|(?<kept>((they|the candidate|answers?) )?should (mention|cover|say) )"
            + "|(the|(the )?" + Qualifier + @") (answer is|answers are)[: ]"
            + @")([*_]+\s)?(\s|\\\n)*)[*_""“($~ -]*[\p{L}\d]",
        Options)]
    public static partial Regex AnswerLabel { get; }

    /// <summary>Matches "True" or "F" at the end of a statement.</summary>
    [GeneratedRegex(@"[.!\-–—]\s+(?<verdict>\\?[(\[]?(true|false|t|f)\\?[)\].]?)\s*\z", Options)]
    public static partial Regex EndVerdict { get; }

    [GeneratedRegex(@"[(\[](correct|(correct|right) answer)[)\]]|[✅✔✓]|\s(?-i:ANSWER|Answer): ?[a-i]\b", Options)]
    public static partial Regex CorrectMark { get; }

    [GeneratedRegex(@"\s[(*]*a ?\\?[.)]\s(?s:.*)\s[(*]*b ?\\?[.)]\s", Options)]
    public static partial Regex LetteredOptions { get; }

    /// <summary>Matches a label such as "Q4:", or a question whose number doesn't follow a first one's.</summary>
    [GeneratedRegex(@"\A[\\*_# ]*(q|question) ?\d+[*_]*([.:)]|\\?$)|\A[0-9]*[02-9]\\?[.)]\s.*\?", Options)]
    public static partial Regex QuestionLabel { get; }

    /// <summary>Matches the number in "Choose two" or "(select 3)".</summary>
    [GeneratedRegex(
        @"\b(choose|select|pick)( the| any)? (?<count>two|three|four|[2-4])( (answers|options|that|correct)\b|[).]|$)",
        Options)]
    public static partial Regex KeyCount { get; }

    [GeneratedRegex(@"```(?s:.*?)```|`[^`\n]+`|^\|.*|!\[.*?\)|\\?\[image\b[^\]]*\]", Options)]
    private static partial Regex Exhibit { get; }

    /// <summary>Whether a text asks something, outside its code.</summary>
    public static bool Asks(string markdown) => Request.IsMatch(MaskExhibits(markdown));

    /// <summary>Whether a text has words, but neither asks something nor adds to a task.</summary>
    public static bool IsStatement(string markdown) =>
        MaskExhibits(markdown).Any(char.IsLetter) && !Asks(markdown) && !Instruction.IsMatch(markdown);

    /// <summary>Replaces code, tables, and pictures with as many zeros, so that their words match nothing.</summary>
    public static string MaskExhibits(string markdown) =>
        markdown.AsSpan().ContainsAny("`|[")
            ? Exhibit.Replace(markdown, match => new string('0', match.Length))
            : markdown;
}
