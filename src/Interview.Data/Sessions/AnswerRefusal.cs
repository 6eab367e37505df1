namespace Interview.Data.Sessions;

/// <summary>The reason why an answer wasn't saved.</summary>
public closed record AnswerRefusal(string Message) : Refusal(Message)
{
    /// <summary>Another answer, such as one from another tab, was saved first.</summary>
    /// <param name="Kept">The answer that stands, or null if the question has none, as when it was revealed.</param>
    public sealed record AnsweredElsewhere(GivenAnswer? Kept) : AnswerRefusal(
        "This question was answered in another tab; that answer stands.");

    /// <summary>The answer is invalid, and the message explains why.</summary>
    public sealed record Unreadable(string Message) : AnswerRefusal(Message);

    /// <summary>The try repeats the previous one.</summary>
    public sealed record Unchanged() : AnswerRefusal("You have just checked this answer: change it first.");

    /// <summary>An offline try with the same ID has already arrived.</summary>
    public sealed record AlreadySaved() : AnswerRefusal("This answer was already saved.");

    /// <summary>The offline try follows one that was the question's last.</summary>
    public sealed record NoTriesLeft() : AnswerRefusal("You have no tries left for this question.");
}
