using Interview.Questions;

namespace Interview.Data.Questions;

/// <summary>The result of parsing a custom question: the question or an error.</summary>
/// <param name="Question">The question, or null.</param>
/// <param name="Problem">The error message, or null if parsing succeeded.</param>
/// <param name="Advice">A suggested fix, if there is one.</param>
public sealed record QuestionParseResult(Question? Question, string? Problem = null, string? Advice = null)
{
    /// <summary>A sample variant of a parameterized question, from which a fixed-value question can be made.</summary>
    public Question? Variant { get; init; }
}
