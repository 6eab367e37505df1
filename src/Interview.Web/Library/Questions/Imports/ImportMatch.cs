using Interview.Questions;

namespace Interview.Web.Library.Questions.Imports;

/// <summary>A team's question that a row of an import can replace.</summary>
/// <param name="Existing">The question as it's saved.</param>
/// <param name="Updated">What it would become.</param>
internal sealed record ImportMatch(Question Existing, Question Updated)
{
    /// <summary>Whether it's the same question, and not only a similar one.</summary>
    public bool IsSame { get; init; }

    public bool IsRetired { get; init; }
}
