using System.Text.RegularExpressions;
using Interview.Questions;
using Interview.Questions.Kinds;
using Interview.Questions.Kinds.Cloze;
using Interview.Questions.Kinds.Code;
using Interview.Questions.Kinds.Drills;
using Interview.Questions.Kinds.Match;
using Interview.Questions.Kinds.Numeric;
using Interview.Questions.Kinds.Open;
using Interview.Questions.Kinds.Order;
using Interview.Questions.Kinds.TrueFalse;

namespace Interview.Data.Hiring.Reports;

/// <summary>Extracts the aspects of a question that decide what an edit means for results.</summary>
internal static partial class QuestionContent
{
    /// <summary>Lists the prompt, the options or other parts, and the rubric, as plain text.</summary>
    public static List<string> ListTexts(Question question) =>
    [
        Normalize(question.Prompt.Plain),
        string.Join(" · ", ListOptions(question)),
        (question as MatchQuestion)?.Asked ?? "",
        GetRubric(question),
    ];

    /// <summary>Lists the options or other parts as plain text. A gap's text would only repeat the prompt.</summary>
    public static IEnumerable<string> ListOptions(Question question) =>
        question is ClozeQuestion cloze ? cloze.Words : QuestionPart.Extract(question).Select(part => part.Text);

    /// <summary>Lists the prompt's numbers in their order, and then those of the options, which may move.</summary>
    public static IEnumerable<string> ListNumbers(Question question) => FindNumbers(question.Prompt.Plain)
        .Concat(ListOptions(question).SelectMany(FindNumbers).Order(StringComparer.Ordinal));

    /// <summary>Returns all that a candidate is shown besides the options, to the letter.</summary>
    public static string GetStem(Question question) => string.Join(
        '\n',
        NormalizeMarkup(question.Prompt.Html),
        (question as MatchQuestion)?.Asked,
        (question as NumericQuestion)?.Unit,
        question.Scenario,
        GetSetup(question));

    /// <summary>Lists the options or other parts, to the letter.</summary>
    public static List<string> ListChoices(Question question) => question is ClozeQuestion cloze
        ? [.. cloze.Words]
        : [.. QuestionPart.Extract(question).Select(part => $"{part.IsRow} {NormalizeMarkup(part.Markup)}")];

    /// <summary>Returns the prompt and the parts as HTML, in their order.</summary>
    public static string GetMarkup(Question question)
    {
        var options = (question as ChoiceQuestion)?.Options ?? [];
        return NormalizeMarkup(
            question.Prompt.Html
            + string.Concat(options.Select(option => option.LabelHtml))
            + string.Concat(QuestionPart.Extract(question).Select(part => part.Markup)));
    }

    /// <summary>Returns the rubric that the author wrote, and not the generic point that stands in for one.</summary>
    public static string GetRubric(Question question) => question is OpenQuestion { HasRubric: true } open
        ? string.Join(" · ", open.Rubric.Select(point => Normalize(point.Text.Plain)))
        : "";

    /// <summary>Returns what only the team reads, and candidates after the test.</summary>
    public static string GetNotes(Question question)
    {
        var options = (question as ChoiceQuestion)?.Options ?? [];
        RichText?[] texts =
        [
            (question as OpenQuestion)?.RightAnswer,
            question.Explanation,
            .. options.Select(option => option.Feedback),
            .. question.FollowUps,
            .. question.RedFlags,
        ];
        return string.Join('\n', texts.Select(text => Normalize(text?.Plain ?? "")));
    }

    /// <summary>Returns the answer key, in a form that rewording doesn't change.</summary>
    /// <param name="move">Gives each part's index in the text that this key is compared with.</param>
    public static string GetKey(Question question, Func<int, int> move)
    {
        var facts = question switch
        {
            ChoiceQuestion choice =>
                choice.Options.Index().Where(option => option.Item.IsRight).Select(option => $"{move(option.Index)}"),
            TrueFalseQuestion statement => [$"{statement.Answer}"],
            NumericQuestion => [DescribeKey(question)],
            MatchQuestion match =>
                match.Rows.Select((row, index) => $"{move(match.Partners.Length + index)} {move(row.Partner)}"),
            OrderQuestion order => order.Pairs.All.Select(pair => $"{move(pair.Earlier)} {move(pair.Later)}"),
            ClozeQuestion cloze => cloze.Gaps.Select((gap, index) => $"{move(index)} {string.Join('|', gap.Answers)}"),
            _ => [],
        };
        return string.Join('\n', facts.Order(StringComparer.Ordinal));
    }

    public static string DescribeKey(Question question) => question switch
    {
        ChoiceQuestion choice => string.Join(
            " · ", choice.Options.Where(option => option.IsRight).Select(option => Normalize(option.Text.Plain))),

        // A known mistake limits which roundings are accepted.
        NumericQuestion numeric => $"{numeric.Answer} ± {numeric.Tolerance}"
            + string.Concat(numeric.Mistakes.Select(mistake => $", not {mistake.Value}")),
        ClozeQuestion cloze => string.Join(" · ", cloze.Gaps.Select(gap => string.Join(" or ", gap.Answers))),
        OrderQuestion order => $"{Normalize(question.RightAnswer.Plain)} ({DescribePairs(order)})",
        _ => Normalize(question.RightAnswer.Plain),
    };

    /// <summary>Returns the settings, code, and lists of a question that's graded by running it.</summary>
    public static string GetSetup(Question question)
    {
        if (question is not (CodeQuestion or DrillQuestion))
        {
            return "";
        }

        var keys = QuestionKinds.Get(question).Keys.Add("scenario").Remove("minutes", StringComparer.Ordinal);
        var sections = question.Source.Split("\n---\n", 2);
        var settings = SettingRegex().Matches(sections[0])
            .Where(setting => keys.Contains(setting.Value.Split(':')[0], StringComparer.Ordinal));
        var blocks = FenceOrListRegex().Matches(sections[^1]);
        return string.Join('\n', settings.Concat(blocks).Select(block => block.Value.TrimEnd()));
    }

    private static string DescribePairs(OrderQuestion order) =>
        string.Join(", ", order.Pairs.All.Order().Select(pair => $"{pair.Earlier + 1} before {pair.Later + 1}"));

    private static IEnumerable<string> FindNumbers(string text) =>
        NumberRegex().Matches(text).Select(number => number.Value);

    /// <summary>White space counts only in code blocks.</summary>
    private static string NormalizeMarkup(string html) =>
        Normalize(html) + string.Concat(CodeBlockRegex().Matches(html).Select(block => block.Value));

    private static string Normalize(string text) =>
        string.Join(' ', text.Split((char[]?)null, StringSplitOptions.RemoveEmptyEntries));

    [GeneratedRegex(
        @"[-−]?\d+(?:[.,]\d+)*"
            + @"|\b(?:two|three|four|five|six|seven|eight|nine|ten|eleven|twelve|\w+teen"
            + @"|(?:twen|thir|for|fif|six|seven|eigh|nine)ty|half|twice|hundred|thousand|million|billion)\b",
        RegexOptions.IgnoreCase | RegexOptions.NonBacktracking)]
    private static partial Regex NumberRegex();

    [GeneratedRegex(@"<pre[\s\S]*?</pre>", RegexOptions.NonBacktracking)]
    private static partial Regex CodeBlockRegex();

    [GeneratedRegex(@"^[\w-]+:.*(?:\n+[ -].*)*", RegexOptions.Multiline | RegexOptions.NonBacktracking)]
    private static partial Regex SettingRegex();

    [GeneratedRegex(@"^```[\s\S]*?^```|^~~~[\s\S]*?^~~~|^- .*", RegexOptions.Multiline | RegexOptions.NonBacktracking)]
    private static partial Regex FenceOrListRegex();
}
