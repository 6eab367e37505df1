using Interview.Data.Model;
using Interview.Practice;
using Interview.Questions;
using Interview.Questions.Runs;

namespace Interview.Data.Sessions;

/// <summary>Decides whether an answer may be saved.</summary>
internal static class AnswerRules
{
    private const string InvalidConfidenceMessage = "Say how sure you are, then submit again.";

    /// <summary>Returns the result to show instead of saving, or null if the answer should be saved.</summary>
    /// <param name="current">The item's current answer, if any.</param>
    /// <param name="isSettled">Whether the item takes no more tries.</param>
    /// <param name="reading">The parsed submission.</param>
    /// <param name="now">The server's time.</param>
    public static AnswerResult? FindRejection(
        SessionRow session,
        GivenAnswer? current,
        bool isSettled,
        Submission submission,
        ResponseReading reading,
        DateTimeOffset now)
    {
        if (!session.AcceptsAnswer(submission.ReceivedAt ?? now, now))
        {
            return new AnswerResult(AnswerOutcome.Closed, current);
        }

        var expectedTry = (current?.Try ?? 0) + 1;
        if (submission.Try != expectedTry || isSettled)
        {
            // A page retries when its response is lost, so report a duplicate as saved.
            var isDuplicate = IsDuplicate(submission, reading, current);
            return new AnswerResult(isDuplicate ? AnswerOutcome.Saved : AnswerOutcome.AnsweredElsewhere, current);
        }

        if (reading.Problem is not null)
        {
            return new AnswerResult(AnswerOutcome.Unreadable, current, reading.Problem);
        }

        // Reject repeats only where tries count: an exam accepts the same answer with a new confidence.
        var repeats = session.Mode != QuizMode.Exam && IsSame(reading, current);
        var problem = repeats ? AnswerResult.UnchangedMessage : ValidateConfidence(submission.Confidence);
        return problem is null ? null : new AnswerResult(AnswerOutcome.Unreadable, current, problem);
    }

    /// <summary>Determines whether an item accepts no more tries, so the correct answer can be revealed.</summary>
    /// <param name="question">The item's question.</param>
    /// <param name="current">The item's current answer, if any.</param>
    /// <param name="isShown">Whether the learner revealed the answer.</param>
    public static bool IsSettled(QuizMode mode, Question question, GivenAnswer? current, bool isShown)
    {
        if (mode == QuizMode.Exam)
        {
            return false;
        }

        if (isShown)
        {
            return true;
        }

        if (current is null)
        {
            return false;
        }

        if (mode == QuizMode.SingleTry || !TryRules.AllowsRetry(question, current.Response, current.Try))
        {
            return true;
        }

        return IsAccepted(question, current);
    }

    /// <summary>Determines whether a try is good enough that it needs no other.</summary>
    public static bool IsAccepted(Question question, GivenAnswer answer) =>
        answer.IsCorrect(question) || question.GradeAnswer(answer.Response).Score >= 1;

    /// <summary>Returns the error for an invalid confidence level, or null. An answer counts without one.</summary>
    public static string? ValidateConfidence(Confidence? confidence) =>
        confidence is { } value && !Enum.IsDefined(value) ? InvalidConfidenceMessage : null;

    private static bool IsDuplicate(Submission submission, ResponseReading reading, GivenAnswer? current) =>
        submission.Try == current?.Try
        && submission.Confidence == current.Confidence
        && IsSame(reading, current);

    private static bool IsSame(ResponseReading reading, GivenAnswer? current) =>
        current is not null && string.Equals(reading.Response, current.Response, StringComparison.Ordinal);
}
