using System.Collections.Immutable;
using System.Globalization;
using System.Net;
using System.Text.RegularExpressions;
using Interview.Exchange.Items;

namespace Interview.Exchange.MoodleXml;

/// <summary>The code by which Moodle embeds gaps in a text, such as <c>{1:SHORTANSWER:=term~=epoch}</c>.</summary>
internal static partial class ClozeCode
{
    /// <summary>Converts a text's gaps to Moodle's syntax.</summary>
    /// <param name="html">The text, with gaps as <see cref="Gaps"/> writes them.</param>
    /// <param name="words">The word list, or empty if answers are typed.</param>
    public static string Write(string html, ImmutableArray<string> words) => Gaps.Replace(html, answers =>
    {
        var type = words.IsEmpty ? "SHORTANSWER" : "MULTICHOICE_S";
        var right = answers.Select(answer => $"={WriteAnswer(answer)}");
        var wrong = words.Except(answers, StringComparer.OrdinalIgnoreCase).Select(WriteAnswer);
        return $"{{1:{type}:{string.Join('~', right.Concat(wrong))}}}";

        // In typed answers, an asterisk is a wildcard. Drop-down choices are HTML.
        string WriteAnswer(string answer) =>
            words.IsEmpty ? ShortAnswers.Write(Escape(answer)) : Escape(GetMarkup(answer));
    });

    /// <summary>Returns the text with gaps in the bank's syntax, and the word list.</summary>
    /// <param name="html">The text with its code.</param>
    /// <param name="lose">Receives a warning for each piece of skipped content.</param>
    /// <exception cref="UnreadableException">A gap is of a type that the bank does not have.</exception>
    public static (string Html, ImmutableArray<string> Words) Read(string html, Action<string> lose)
    {
        var words = new SortedSet<string>(StringComparer.OrdinalIgnoreCase);
        var text = CodeRegex().Replace(html, code =>
        {
            var type = code.Groups["type"].Value;
            var isChosen = ChosenRegex().IsMatch(type);
            if (!isChosen && !TypedRegex().IsMatch(type))
            {
                throw new UnreadableException($"The bank doesn't support the gap {code.Value}.");
            }

            var answers = ParseAnswers(code.Groups["answers"].Value, isChosen).ToList();
            if (isChosen)
            {
                words.UnionWith(answers.Select(answer => answer.Words));
            }

            var right = isChosen ? ListCorrectChoices(answers, lose) : ShortAnswers.ListCorrect(answers, lose);
            return WebUtility.HtmlEncode(Gaps.Format(right));
        });
        return (text, [.. words]);
    }

    private static IEnumerable<string> ListCorrectChoices(
        List<(string Words, decimal Worth, string Feedback)> answers, Action<string> lose)
    {
        if (answers.Exists(answer => answer.Feedback.Length > 0 || answer.Worth is > 0 and < 100))
        {
            lose("Feedback for an answer, or an answer with partial credit, was skipped.");
        }

        return answers.Where(answer => answer.Worth == 100).Select(answer => answer.Words);
    }

    private static IEnumerable<(string Words, decimal Worth, string Feedback)> ParseAnswers(
        string code, bool isChosen) =>
        from Match answer in AnswerRegex().Matches(code)
        let text = WebUtility.HtmlDecode(EscapedRegex().Replace(answer.Groups["text"].Value, "${letter}")).Trim()
        select (
            isChosen ? WebUtility.HtmlDecode(text) : text, // Drop-down choices are HTML, so they're encoded twice.
            ParseWorth(answer),
            answer.Groups["feedback"].Value.Trim());

    private static decimal ParseWorth(Match answer)
    {
        var weight = answer.Groups["weight"];
        if (weight.Success)
        {
            return decimal.Parse(weight.Value, CultureInfo.InvariantCulture);
        }

        return answer.Groups["right"].Success ? 100 : 0;
    }

    // Moodle unescapes only "}" and "#", so other reserved characters become entities (question/type/multianswer,
    // qtype_multianswer_extract_question).
    private static string Escape(string text) => string.Concat(text.Select((letter, index) => letter switch
    {
        '}' or '#' => $"\\{letter}",
        '&' or '~' or '\\' or '"' or '<' or '>' => Entity(letter),
        '=' or '%' when index == 0 => Entity(letter),
        _ => letter.ToString(),
    }));

    private static string Entity(char letter) => string.Create(CultureInfo.InvariantCulture, $"&#{(int)letter};");

    private static string GetMarkup(string words) => words
        .Replace("&", "&amp;", StringComparison.Ordinal)
        .Replace("<", "&lt;", StringComparison.Ordinal)
        .Replace(">", "&gt;", StringComparison.Ordinal);

    // Older files of this program escape more letters. A star keeps its escape: see WrittenAnswers.
    [GeneratedRegex(@"\\(?<letter>[\\}#~/""]|&quot;)", RegexOptions.ExplicitCapture | RegexOptions.NonBacktracking)]
    private static partial Regex EscapedRegex();

    [GeneratedRegex("^(MULTICHOICE|MC)(_?[VHS]{1,2})?$", RegexOptions.ExplicitCapture | RegexOptions.NonBacktracking)]
    private static partial Regex ChosenRegex();

    [GeneratedRegex("^(SHORTANSWER|SA|MW)(_?C)?$", RegexOptions.ExplicitCapture | RegexOptions.NonBacktracking)]
    private static partial Regex TypedRegex();

    [GeneratedRegex(
        @"\{\d*:(?<type>[A-Z_]+):(?<answers>(\\.|[^\\}])*)\}",
        RegexOptions.ExplicitCapture | RegexOptions.NonBacktracking)]
    private static partial Regex CodeRegex();

    [GeneratedRegex(
        @"(?<right>=)?(%(?<weight>-?[0-9]{1,3})%)?(?<text>(\\.|&(amp;)?#|[^\\~#])+)(#(?<feedback>(\\.|[^\\~])*))?",
        RegexOptions.ExplicitCapture | RegexOptions.NonBacktracking)]
    private static partial Regex AnswerRegex();
}
