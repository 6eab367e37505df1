using Interview.Playback.Formatting;

namespace Interview.Data.Questions;

/// <summary>The reason why a learner's own questions weren't saved.</summary>
public closed record OwnQuestionRefusal(string Message) : Refusal(Message)
{
    /// <summary>There's no such learner, or they have no such question.</summary>
    public sealed record Unavailable() : OwnQuestionRefusal("This question is no longer available.");

    /// <summary>A question with the same ID is already stored.</summary>
    public sealed record AlreadyExists() : OwnQuestionRefusal("This was already saved. Check your list of questions.");

    /// <summary>The learner would have more questions than the limit allows.</summary>
    public sealed record TooManyQuestions(int Max) : OwnQuestionRefusal(
        $"You can keep up to {Numbers.FormatCount(Max)} questions. Delete some first.");

    /// <summary>The learner's images would take more space than the limit allows.</summary>
    public sealed record ImagesTooLarge(int MaxMegabytes) : OwnQuestionRefusal(
        $"You can keep up to {MaxMegabytes} MB of pictures. Delete some questions with pictures first.");
}
