using Interview.Exchange.OwnMarkdown;
using Interview.Questions;
using Interview.Questions.Kinds.Numeric;
using Interview.Questions.Kinds.TrueFalse;

namespace Interview.Web.Library.Questions.Own;

/// <summary>The parts of a question that its owner can edit. The rest of the source is unchanged.</summary>
/// <param name="Title">The name in lists.</param>
/// <param name="Answer">The correct answer, or null if it's part of the body.</param>
/// <param name="Body">The text below the front matter.</param>
internal sealed record EditableQuestion(string Title, string? Answer, string Body)
{
    /// <summary>Extracts a question's editable parts.</summary>
    public static EditableQuestion Of(Question question)
    {
        var answer = question switch
        {
            TrueFalseQuestion claim => claim.Answer ? "true" : "false",
            NumericQuestion numeric => numeric.Answer.ToString(),
            _ => null,
        };
        return new(question.Title, answer, FrontMatter.Split(question.Source).Body.Trim());
    }

    /// <summary>Creates the editable parts from a form's posted values.</summary>
    public static EditableQuestion Of(Question question, string? title, string? answer, string? body)
    {
        var hasAnswerField = Of(question).Answer is not null;
        var editedAnswer = hasAnswerField ? answer ?? "" : null;
        return new(title ?? "", editedAnswer, body ?? "");
    }

    /// <summary>Returns the question's full source with the edits applied.</summary>
    public string ApplyTo(string source)
    {
        var keys = FrontMatter.Split(source).Keys!;
        keys.Set("title", Title);
        if (Answer is not null)
        {
            keys.Set("answer", Answer);
        }

        return $"{keys}\n{Body.ReplaceLineEndings("\n").Trim()}\n";
    }
}
