using System.Text.RegularExpressions;
using Interview.Questions;
using Interview.Questions.Kinds;
using Interview.Questions.Kinds.Cloze;
using Interview.Questions.Kinds.Match;
using Interview.Questions.Kinds.Numeric;
using Interview.Questions.Kinds.Open;
using Interview.Questions.Kinds.Order;
using Interview.Questions.Kinds.TrueFalse;

namespace Interview.Web.Library.Questions.Own;

/// <summary>The parts of a question that its owner can edit. The rest of the source is unchanged.</summary>
/// <param name="Title">The name in lists.</param>
/// <param name="Answer">The correct answer, or null if it's part of the body.</param>
/// <param name="Body">The text below the front matter.</param>
internal sealed partial record EditableQuestion(string Title, string? Answer, string Body)
{
    private const string FrontMatterEnd = "\n---\n";

    /// <summary>Extracts a question's editable parts.</summary>
    public static EditableQuestion Of(Question question) => new(
        question.Title,
        question switch
        {
            TrueFalseQuestion claim => claim.Answer ? "true" : "false",
            NumericQuestion numeric => numeric.Answer.ToString(),
            _ => null,
        },
        question.Source[(question.Source.IndexOf(FrontMatterEnd, StringComparison.Ordinal) + FrontMatterEnd.Length)..]
            .Trim());

    /// <summary>Creates the editable parts from a form's posted values.</summary>
    public static EditableQuestion Of(Question question, string? title, string? answer, string? body) =>
        new(title ?? "", Of(question).Answer is null ? null : answer ?? "", body ?? "");

    /// <summary>
    /// Explains how to write the answer in the question's text. Returns null if the answer has its own field.
    /// </summary>
    public static string? GetAnswerHint(Question question) => question switch
    {
        ChoiceQuestion => "Start each option with - [x] if it's correct, or with - [ ] if it isn't.",
        ClozeQuestion => "Put each answer in double braces: {{quorum}}.",
        OrderQuestion => "Number the steps in the correct order.",
        MatchQuestion => "Each row of the table is a pair.",
        OpenQuestion => "The answer goes below “## Model answer”.",
        _ => null,
    };

    /// <summary>Returns the question's full source with the edits applied.</summary>
    public string ApplyTo(string source)
    {
        var end = source.IndexOf(FrontMatterEnd, StringComparison.Ordinal);
        var keys = TitleLineRegex().Replace(source[..end], _ => $"title: {QuoteYaml(Title)}", count: 1);
        keys = Answer is null ? keys : AnswerLineRegex().Replace(keys, _ => $"answer: {QuoteYaml(Answer)}", count: 1);
        return $"{keys}{FrontMatterEnd}\n{Body.ReplaceLineEndings("\n").Trim()}\n";
    }

    private static string QuoteYaml(string text) =>
        $"'{text.ReplaceLineEndings(" ").Trim().Replace("'", "''", StringComparison.Ordinal)}'";

    [GeneratedRegex("^title:.*$", RegexOptions.Multiline | RegexOptions.NonBacktracking)]
    private static partial Regex TitleLineRegex();

    [GeneratedRegex("^answer:.*$", RegexOptions.Multiline | RegexOptions.NonBacktracking)]
    private static partial Regex AnswerLineRegex();
}
