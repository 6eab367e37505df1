namespace Interview.Data.Sessions;

/// <summary>A session's rules for timing, tries, and feedback.</summary>
public enum QuizMode
{
    /// <summary>Hints, further tries, and immediate feedback, with no time limit.</summary>
    Practice,

    /// <summary>A time limit and free navigation. Answers can change until the end, when feedback is shown.</summary>
    Exam,

    /// <summary>A practice quiz started by an earlier version, which revealed each answer after one try.</summary>
    SingleTry,
}
