using System.Collections.Immutable;
using Interview.Questions;
using Interview.Questions.Kinds;
using Interview.Questions.Kinds.Cloze;
using Interview.Questions.Kinds.Fix;
using Interview.Questions.Kinds.Match;
using Interview.Questions.Kinds.Order;

namespace Interview.Data.Teams.Reports;

/// <summary>A part of a question that responses reference by index: an option, step, row, match, fix, or gap.</summary>
/// <param name="Place">
/// The zero-based index among the question's parts. In a matching question, rows follow their partners.
/// </param>
/// <param name="Text">The plain text with normalized spaces; for a gap, the surrounding words.</param>
public sealed record QuestionPart(int Place, string Text)
{
    private const string Blank = "____";
    private const int WordsAroundGap = 4;

    /// <summary>Whether this is a matching question's row, which is never equivalent to a partner.</summary>
    internal bool IsRow { get; init; }

    internal static ImmutableArray<QuestionPart> Extract(Question question)
    {
        var texts = question switch
        {
            ChoiceQuestion choice => choice.Options.Select(option => option.Text.Plain),
            OrderQuestion order => order.Steps.Select(step => step.Text.Plain),
            MatchQuestion match => match.Partners.Concat(match.Rows.Select(row => row.Text)).Select(text => text.Plain),
            FixQuestion fix => fix.Labels.Select(label => label.Plain),
            ClozeQuestion cloze => DescribeGaps(cloze),
            _ => [],
        };
        return
        [
            .. texts.Select((text, place) => new QuestionPart(place, string.Join(' ', SplitWords(text)))
            {
                IsRow = question is MatchQuestion && place >= question.OptionCount,
            }),
        ];
    }

    private static IEnumerable<string> DescribeGaps(ClozeQuestion cloze)
    {
        var between = cloze.Prompt.Plain.Split(Blank).Select(SplitWords).ToList();
        return cloze.Gaps.Select((_, place) => string.Join(
            ' ',
            between[place].TakeLast(WordsAroundGap).Append(Blank).Concat(between[place + 1].Take(WordsAroundGap))));
    }

    private static string[] SplitWords(string text) => text.Split((char[]?)null, StringSplitOptions.RemoveEmptyEntries);
}
