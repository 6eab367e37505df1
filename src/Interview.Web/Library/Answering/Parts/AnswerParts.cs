using System.Collections.Immutable;
using Interview.Questions;
using Interview.Questions.Kinds.Cloze;

namespace Interview.Web.Library.Answering.Parts;

/// <summary>Converts between a multipart answer's inputs and the single string that a page stores.</summary>
internal static class AnswerParts
{
    /// <summary>Splits the text into one part per input.</summary>
    public static ImmutableArray<string> Split(Question question, string text, int count)
    {
        var parts = text.Split(GetSeparator(question));
        return [.. Enumerable.Range(0, count).Select(index => index < parts.Length ? parts[index] : "")];
    }

    /// <summary>Combines parts into one text, which is empty if all parts are.</summary>
    public static string Combine(Question question, IEnumerable<string?> parts)
    {
        var texts = parts.Select(part => part ?? "").ToList();
        if (texts.TrueForAll(text => text.Length == 0))
        {
            return "";
        }

        var separator = GetSeparator(question);
        if (question is ClozeQuestion)
        {
            // A separator that was typed into a gap would split it in two.
            return string.Join(separator, texts.Select(text => text.Replace(ClozeQuestion.Separator, ' ')));
        }

        return string.Join(separator, texts);
    }

    /// <summary>Returns the text with one part replaced.</summary>
    public static string WithPart(Question question, string text, AnswerPart part) =>
        Combine(question, Split(question, text, part.Count).SetItem(part.Index, part.Text));

    private static char GetSeparator(Question question) => question is ClozeQuestion ? ClozeQuestion.Separator : ',';
}

/// <summary>The value of one input in a multipart answer.</summary>
/// <param name="Index">The input's zero-based index.</param>
/// <param name="Count">How many inputs there are.</param>
/// <param name="Text">The input's current value.</param>
public sealed record AnswerPart(int Index, int Count, string Text);
