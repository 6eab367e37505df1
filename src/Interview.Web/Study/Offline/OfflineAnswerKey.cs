using System.Text.Json;
using Interview.Data.Sessions;
using Interview.Questions.Kinds.MultipleChoice;
using Interview.Web.Library.Answering;

namespace Interview.Web.Study.Offline;

/// <summary>
/// Precomputes the verdict for every possible try, so that the script needs no grading rules. Only questions with
/// options have few enough responses for that.
/// </summary>
internal sealed class OfflineAnswerKey(SessionItem item)
{
    private const int MaxHints = 2;

    /// <summary>The values of the options' inputs. It's empty if only the server can grade the question.</summary>
    public string[] Options { get; } = [.. OptionPositions.ListOptions(item).Select(option => option.Value)];

    public int HintCount { get; } =
        Enumerable.Range(0, MaxHints).Count(used => QuizHints.HasMore(item with { Hints = used }));

    public string ToJson() => JsonSerializer.Serialize(
        new
        {
            HintCount,
            Eliminated = $"{QuizHints.FindEliminatedOption(item with { Hints = 1 })}",
            Tags = new
            {
                Only = AnswerVerdict.GetTryTag(tryIndex: 0, tryCount: 1),
                Tries = Enumerable.Range(0, item.Question.MaxTries)
                    .Select(index => AnswerVerdict.GetTryTag(index, item.Question.MaxTries)),
                LeftOut = AnswerVerdict.LeftOutTag,
                RuledOut = AnswerVerdict.RuledOutTag,
            },
            Grades = ListSelections().GroupBy(selection => GetOutcome(selection, tryIndex: 0)).Select(selections => new
            {
                Selections = selections,
                Outcomes = Enumerable.Range(0, item.Question.MaxTries)
                    .Select(index => GetOutcome(selections.First(), index)),
            }),
        },
        JsonSerializerOptions.Web);

    private IEnumerable<string> ListSelections()
    {
        if (item.Question is not MultipleChoiceQuestion)
        {
            return Options;
        }

        // Each mask stands for one nonempty set of options, with a bit per option.
        var maskCount = (1 << Options.Length) - 1;
        return Enumerable.Range(1, maskCount)
            .Select(mask => string.Join(',', Options.Where((_, bit) => (mask & (1 << bit)) != 0)));
    }

    private Outcome GetOutcome(string selection, int tryIndex)
    {
        var question = item.Question;
        var response = question.Read(OptionPositions.ToSubmission(question, item.OptionOrder, selection)).Response!;
        var tried = item;
        for (var index = 0; index <= tryIndex; index++)
        {
            tried = tried.WithTry(response, default);
        }

        var verdict = AnswerVerdict.Of(question, question.GradeAnswer(response).Score, tryIndex);
        return new Outcome(verdict.State, verdict.Text, CanRetry: !tried.IsSettled);
    }

    private sealed record Outcome(string? State, string Verdict, bool CanRetry);
}
