using System.Net;

namespace Interview.Questions.Kinds;

/// <summary>One option of a question that's answered by choosing.</summary>
/// <param name="Index">Its position in the file. Keep it from the browser until the answer is revealed.</param>
/// <param name="Value">The value of its input.</param>
/// <param name="Response">The canonical response for choosing only this option.</param>
public sealed record QuestionOption(int Index, string Value, string Response, string LabelHtml)
{
    /// <summary>Creates options whose values are their responses.</summary>
    internal static IEnumerable<QuestionOption> FromWords(IEnumerable<(string Value, string Label)> words) =>
        words.Select((word, index) =>
            new QuestionOption(index, word.Value, word.Value, WebUtility.HtmlEncode(word.Label)));

    /// <summary>
    /// Whether this option is correct. A drill runs its simulation to find out, so call this only once the answer is
    /// revealed.
    /// </summary>
    public bool IsRight(Question question) =>
        question is ChoiceQuestion choice ? choice.Options[Index].IsRight : question.GradeAnswer(Response).Score >= 1;
}
