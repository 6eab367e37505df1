using System.Collections.Immutable;
using Interview.Questions;
using Interview.Questions.Kinds;

namespace Interview.Data.Teams.Reports;

/// <summary>A part of a question that responses reference by index: an option, step, row, match, fix, or gap.</summary>
/// <param name="Index">
/// The zero-based index among the question's parts. In a matching question, rows follow their partners.
/// </param>
/// <param name="Text">The plain text with normalized spaces; for a gap, the surrounding words.</param>
public sealed record QuestionPart(int Index, string Text)
{
    /// <summary>Whether this is a matching question's row, which is never equivalent to a partner.</summary>
    internal bool IsRow { get; init; }

    internal static ImmutableArray<QuestionPart> Extract(Question question)
    {
        var kind = QuestionKinds.Get(question);
        var parts = kind.ListParts(question).Select((text, position) => Create(position, text)).ToList();
        var rows = kind.ListRows(question)
            .Select((row, index) => Create(parts.Count + index, row.Plain) with { IsRow = true });
        return [.. parts, .. rows];
    }

    private static QuestionPart Create(int index, string text) =>
        new(index, string.Join(' ', text.Split((char[]?)null, StringSplitOptions.RemoveEmptyEntries)));
}
