namespace Interview.Data.Sessions;

/// <summary>The outcome of submitting an answer.</summary>
public enum AnswerOutcome
{
    /// <summary>The answer was saved.</summary>
    Saved,

    /// <summary>Another answer, such as one from another tab, was saved first and is kept.</summary>
    AnsweredElsewhere,

    /// <summary>The session was submitted or its time has expired.</summary>
    Closed,

    /// <summary>The answer is invalid; <see cref="AnswerResult.Problem"/> explains why.</summary>
    Unreadable,

    /// <summary>This learner has no such session or item.</summary>
    NotFound,
}

/// <summary>The result of submitting an answer.</summary>
/// <param name="Answer">The item's current answer, if any.</param>
/// <param name="Problem">The error message for <see cref="AnswerOutcome.Unreadable"/>.</param>
public sealed record AnswerResult(AnswerOutcome Outcome, GivenAnswer? Answer, string? Problem = null)
{
    /// <summary>The error message for a try that repeats the previous one.</summary>
    public const string UnchangedMessage = "You have just checked this answer: change it first.";

    /// <summary>Whether the item accepts no more tries, so the correct answer can be revealed.</summary>
    public bool IsSettled { get; init; }
}
