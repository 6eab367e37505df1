using Interview.Data.Model;
using Interview.Practice;
using Interview.Questions;
using Interview.Questions.Runs;

namespace Interview.Data.Sessions;

/// <summary>Decides whether an answer may be saved.</summary>
internal static class AnswerRules
{
    private const string InvalidConfidenceMessage = "Say how sure you are, then submit again.";

    /// <summary>Returns the reason not to save an answer, or null if it should be saved.</summary>
    /// <param name="current">The item's current answer, if any.</param>
    /// <param name="isSettled">Whether the item takes no more tries.</param>
    /// <param name="reading">The parsed submission.</param>
    /// <param name="now">The server's time.</param>
    public static Refusal? FindRefusal(
        SessionRow session,
        GivenAnswer? current,
        bool isSettled,
        Submission submission,
        ResponseReading reading,
        DateTimeOffset now)
    {
        if (!session.AcceptsAnswer(submission.ReceivedAt ?? now, now))
        {
            return new SessionRefusal.Closed();
        }

        var expectedTry = (current?.Try ?? 0) + 1;
        if (submission.Try != expectedTry || isSettled)
        {
            return new AnswerRefusal.AnsweredElsewhere(current);
        }

        if (reading.Problem is not null)
        {
            return new AnswerRefusal.Unreadable(reading.Problem);
        }

        // Reject repeats only where tries count: an exam accepts the same answer with a new confidence.
        if (session.Mode != QuizMode.Exam && IsSame(reading, current))
        {
            return new AnswerRefusal.Unchanged();
        }

        return ValidateConfidence(submission.Confidence) is { } problem ? new AnswerRefusal.Unreadable(problem) : null;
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

    /// <summary>Determines whether a submission is the one that was saved as the current answer.</summary>
    public static bool IsDuplicate(Submission submission, ResponseReading reading, GivenAnswer current) =>
        submission.Try == current.Try
        && submission.Confidence == current.Confidence
        && IsSame(reading, current);

    private static bool IsSame(ResponseReading reading, GivenAnswer? current) =>
        current is not null && string.Equals(reading.Response, current.Response, StringComparison.Ordinal);
}
