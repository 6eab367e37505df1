using System.Collections.Immutable;
using Interview.Questions;

namespace Interview.Web.Hiring.TeamQuestions;

/// <summary>The result of validating a question's text during editing.</summary>
/// <param name="Question">The question, or null if the text can't be parsed.</param>
/// <param name="Problem">The first error with its line number, or null if there is none.</param>
/// <param name="Claims">The text's claims about a simulation, with their verification results.</param>
internal sealed record TeamQuestionValidationResult(
    Question? Question, string? Problem, ImmutableArray<TeamQuestionClaim> Claims)
{
    /// <summary>The error that keeps the text from being read, if any.</summary>
    public Fault? Error { get; init; }

    /// <summary>Returns a copy whose error message has no line number.</summary>
    public TeamQuestionValidationResult WithoutLineNumber() =>
        Error is null ? this : this with { Problem = $"{Error.Problem} {Error.Advice}" };
}

/// <summary>A claim of a <c>check:</c>, after the simulation ran.</summary>
/// <param name="Text">A sentence that describes the outcome.</param>
/// <param name="Holds">Whether the claim holds.</param>
internal sealed record TeamQuestionClaim(string Text, bool Holds);
