using Interview.Data.Sessions;
using Interview.Questions.Kinds.Open;

namespace Interview.Web.Library.Answering;

/// <summary>What a learner wants checked, in a session or on a question's own page.</summary>
/// <param name="Draft">What the inputs hold.</param>
/// <param name="Points">The comma-separated indexes of the checked rubric points.</param>
internal sealed record AnswerTry(QuestionCardState Card, string Draft, string Points)
{
    public string Submission => Card.Question is OpenQuestion
        ? OpenQuestion.Submission(Points, Draft)
        : OptionPositions.ToSubmission(Card.Question, Card.Item.OptionOrder, Draft);

    /// <summary>Says what the learner has to do before this counts as a try, or returns null if it does.</summary>
    public QuizNotice? Validate()
    {
        if (QuizNotice.FindMissingAnswer(Card, Draft) is { } missing)
        {
            return missing;
        }

        var (response, problem) = Card.Question.ReadStrictly(Submission);
        if (problem is not null)
        {
            return QuizNotice.CreateWarning(problem);
        }

        if (response == Card.Item.Answer?.Response)
        {
            return QuizNotice.CreateWarning(new AnswerRefusal.Unchanged().Message);
        }

        return Card is { Question: OpenQuestion, IsComparing: false } ? QuizNotice.ConfirmPoints : null;
    }
}
