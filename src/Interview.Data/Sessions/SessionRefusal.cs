namespace Interview.Data.Sessions;

/// <summary>The reason why a command on a quiz or practice session was refused.</summary>
public closed record SessionRefusal(string Message) : Refusal(Message)
{
    /// <summary>The session was submitted or its time has expired.</summary>
    public sealed record Closed() : SessionRefusal("This session has ended.");

    /// <summary>The session's mode doesn't allow this. For example, exams have no hints.</summary>
    public sealed record WrongMode() : SessionRefusal("You can't do that in this kind of session.");

    /// <summary>The question has to be answered first.</summary>
    public sealed record NotAnswered() : SessionRefusal("Answer this question first.");

    /// <summary>Another tab added the next question first.</summary>
    public sealed record AlreadyAsked() : SessionRefusal("The next question is already open in another tab.");

    /// <summary>The answer has already been revealed.</summary>
    public sealed record AlreadyRevealed() : SessionRefusal("You have already seen the answer.");

    /// <summary>The learner has used all of the question's hints.</summary>
    public sealed record NoHintsLeft() : SessionRefusal("This question has no more hints.");

    /// <summary>There are no more questions to ask or retry.</summary>
    public sealed record NoQuestionsLeft() : SessionRefusal("This session has no more questions.");

    /// <summary>The text is longer than its kind of question allows.</summary>
    public sealed record TextTooLong() : SessionRefusal("Your answer is too long to save.");
}
