using Interview.Questions;

namespace Interview.Data.Questions;

/// <summary>The result of reading a question's text: the question, or the problem with it.</summary>
/// <param name="Question">The question, or null.</param>
/// <param name="Problem">Why there is none, as a sentence; null where there is one.</param>
/// <param name="Advice">What to change in the text, as a sentence; null where nothing helps.</param>
public sealed record OwnReading(Question? Question, string? Problem = null, string? Advice = null)
{
    /// <summary>A variant, where the numbers vary: a question in which they stay the same can be made of it.</summary>
    public Question? Variant { get; init; }
}
