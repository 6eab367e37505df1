namespace Interview.Data.Sessions;

/// <summary>The outcome of a command on a quiz or practice session.</summary>
public enum SessionOutcome
{
    /// <summary>The command succeeded.</summary>
    Succeeded,

    /// <summary>The learner has no such session or item.</summary>
    NotFound,

    /// <summary>The session was submitted or its time has expired.</summary>
    Closed,

    /// <summary>The session's mode doesn't allow this. For example, exams have no hints.</summary>
    WrongMode,

    /// <summary>The question has to be answered first.</summary>
    NotAnswered,

    /// <summary>Another tab added the next question first.</summary>
    AlreadyAsked,

    /// <summary>The answer has already been revealed.</summary>
    AlreadyRevealed,

    /// <summary>The learner has used all of the question's hints.</summary>
    NoHintsLeft,

    /// <summary>There are no more questions to ask or retry.</summary>
    NoQuestionsLeft,

    /// <summary>The text is longer than its kind of question allows.</summary>
    TextTooLong,
}

/// <summary>The outcome of a command that produces a value.</summary>
/// <param name="Value">The value, or null if the command was refused.</param>
public sealed record SessionCommandResult<T>(SessionOutcome Outcome, T? Value = default);
