using System.Collections.Immutable;
using Interview.Questions;
using Interview.Questions.Kinds;
using Interview.Questions.Kinds.Match;
using Interview.Questions.Kinds.Order;

namespace Interview.Data.Hiring.Reports;

/// <summary>A part of a question that responses reference by index: an option, step, row, match, fix, or gap.</summary>
/// <param name="Index">
/// The zero-based index among the question's parts. In a matching question, rows follow their partners.
/// </param>
/// <param name="Text">The plain text with normalized spaces; for a gap, the surrounding words.</param>
public sealed record QuestionPart(int Index, string Text)
{
    /// <summary>Whether this is a matching question's row, which is never equivalent to a partner.</summary>
    internal bool IsRow { get; init; }

    /// <summary>The text with its formatting, such as the indentation of a listing.</summary>
    internal string Markup { get; init; } = Text;

    internal static ImmutableArray<QuestionPart> Extract(Question question)
    {
        var kind = QuestionKinds.Get(question);
        var parts = kind.ListParts(question).Select((text, position) => Create(position, text)).ToList();
        var rows = kind.ListRows(question)
            .Select((row, index) => Create(parts.Count + index, row.Plain) with { IsRow = true });
        var html = ListRichTexts(question).Select(text => text.Html).ToList();
        return
        [
            .. parts.Concat(rows)
                .Select(part => part with { Markup = html.ElementAtOrDefault(part.Index) ?? part.Text }),
        ];
    }

    private static IEnumerable<RichText> ListRichTexts(Question question) => question switch
    {
        ChoiceQuestion choice => choice.Options.Select(option => option.Text),
        OrderQuestion order => order.Steps.Select(step => step.Text),
        MatchQuestion match => match.Partners.Concat(match.Rows.Select(row => row.Text)),
        _ => [],
    };

    private static QuestionPart Create(int index, string text) =>
        new(index, string.Join(' ', text.Split((char[]?)null, StringSplitOptions.RemoveEmptyEntries)));
}
