using System.Diagnostics;
using Interview.Practice.Statistics;
using Interview.Questions;
using Interview.Questions.Kinds;
using Interview.Questions.Kinds.Cloze;
using Interview.Questions.Kinds.Code;
using Interview.Questions.Kinds.Drills;
using Interview.Questions.Kinds.Match;
using Interview.Questions.Kinds.MultipleChoice;
using Interview.Questions.Kinds.Numeric;
using Interview.Questions.Kinds.Open;
using Interview.Questions.Kinds.Order;
using Interview.Questions.Kinds.TrueFalse;

namespace Interview.Web.Library.Questions;

/// <summary>The score from pure guessing. A question whose answers score no better is uninformative.</summary>
internal static class GuessScore
{
    /// <summary>Computes a guess's average score, from 0 to 1. Returns null if guessing doesn't help.</summary>
    public static double? Compute(Question question) => question switch
    {
        TrueFalseQuestion => RandomGuess.OfOne(scores: [1, 0]),
        MultipleChoiceQuestion multipleChoice => RandomGuess.OfMany(
            multipleChoice.Options.Count(option => option.IsRight),
            multipleChoice.Options.Count(option => !option.IsRight),
            (right, wrong) => ComputeScore(multipleChoice, right, wrong)),
        ChoiceQuestion choiceQuestion =>
            RandomGuess.OfOne([.. choiceQuestion.Options.Select(option => option.IsRight ? 1.0 : 0.0)]),
        NumericQuestion or OrderQuestion or MatchQuestion or ClozeQuestion => null,
        OpenQuestion or CodeQuestion or DrillQuestion => null,
        _ when QuestionKinds.IsExternal(question) => null,
        _ => throw new UnreachableException($"The kind \"{question.Kind}\" has no score for a guess."),
    };

    private static double ComputeScore(MultipleChoiceQuestion question, int right, int wrong)
    {
        var picked = ListOptionIndexes(question, isRight: true)
            .Take(right)
            .Concat(ListOptionIndexes(question, isRight: false).Take(wrong));
        return question.Read(string.Join(',', picked)).Response is { } response
            ? question.GradeAnswer(response).Score
            : 0;
    }

    private static IEnumerable<int> ListOptionIndexes(ChoiceQuestion question, bool isRight) =>
        question.Options.Index().Where(option => option.Item.IsRight == isRight).Select(option => option.Index);
}
