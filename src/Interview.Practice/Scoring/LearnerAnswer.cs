using Interview.Practice.Learning;

namespace Interview.Practice.Scoring;

/// <summary>An answer, with what decides whether and where it counts.</summary>
/// <param name="Question">The question's ID.</param>
/// <param name="Day">The learner's date, in the time zone that they were in at the time.</param>
/// <param name="IsCorrect">Whether the try that counts was correct. For code, whether it passed.</param>
public sealed record LearnerAnswer(string Question, AnswerKind Kind, DateTimeOffset At, DateOnly Day, bool IsCorrect)
{
    /// <summary>The ID of the quiz's or exam's sitting, or null for any other answer.</summary>
    public Guid? Sitting { get; init; }

    /// <summary>When a timed answer was last changed, or null if it wasn't.</summary>
    public DateTimeOffset? ChangedAt { get; init; }

    public bool IsTimed { get; init; }

    public Confidence? Confidence { get; init; }

    /// <summary>The short mock that asked it, or null if it's in the answer log.</summary>
    public InterviewDrill? Interview { get; init; }

    public static LearnerAnswer Of(PastAnswer answer, DateOnly day)
    {
        var isCorrect = answer.Kind == AnswerKind.Code ? answer.Score >= 1 : answer.WasKnown;
        return new LearnerAnswer(answer.Question, answer.Kind, answer.At, day, isCorrect)
        {
            Sitting = answer.Session,
            ChangedAt = answer.ChangedAt,
            IsTimed = answer.IsInExam,
            Confidence = answer.Confidence,
        };
    }
}

/// <summary>A prediction or a fix in a short mock.</summary>
/// <param name="Topic">The slug of the interview's topic.</param>
/// <param name="Number">How many interviews on the topic came before it.</param>
public sealed record InterviewDrill(string Topic, int Number, string Title);
