using Interview.Data.Questions;
using Interview.Data.Sessions;
using Interview.Questions;
using Interview.Web.Library.Answering;

namespace Interview.Web.Interviews.Ai;

/// <summary>Loads the question that an <see cref="AnswerReceipt"/> names, as the learner saw it.</summary>
internal sealed class FinishedQuestions(QuestionBank bank, OwnQuestions own, SeenQuestions seen)
{
    /// <summary>Returns the question with the learner's tries, or null if that version no longer exists.</summary>
    public async Task<QuestionCardState?> Find(AnswerReceipt receipt, CancellationToken cancel)
    {
        var current = bank.Find(receipt.QuestionId)
            ?? await own.Find(receipt.Learner, receipt.QuestionId, cancel)
            ?? bank.MockQuestions.FirstOrDefault(stage => stage.Id == receipt.QuestionId);
        var question = current?.ContentHash == receipt.ContentHash
            ? current
            : await seen.Find(receipt.ContentHash, cancel);
        if (question is null)
        {
            return null;
        }

        // A prompt has no scores, so the tries aren't graded again.
        var item = QuestionCardState.CreateItem(question.Draw(receipt.Seed));
        foreach (var (index, response) in receipt.Tries.Index())
        {
            var answer = new GivenAnswer(index + 1, response, Score: 0, Confidence: null, At: default);
            item = item.WithAnswer(answer, isSettled: true);
        }

        return item.CanBeAnswered ? QuestionCardState.ForReview(item) : null;
    }
}
