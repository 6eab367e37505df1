using System.Collections.Immutable;
using Interview.Mocks.Sessions;

namespace Interview.Web.Library.Questions;

/// <summary>The question difficulty for each seniority, from 1 to 5.</summary>
internal static class DifficultyLevels
{
    /// <summary>
    /// Gets the hardest level that practice and plans ask. Allows all levels if no seniority is chosen.
    /// </summary>
    public static int GetMax(InterviewLevel? level) => level switch
    {
        InterviewLevel.Mid => 3,
        InterviewLevel.Senior => 4,
        _ => 5,
    };

    /// <summary>Gets the level at which a seniority should get four out of five correct. Defaults to senior.</summary>
    public static int GetTarget(InterviewLevel? level) => GetMax(level ?? InterviewLevel.Senior) - 1;

    /// <summary>Gets the repeating sequence of levels for an exam's questions.</summary>
    public static ImmutableArray<int> GetExamPattern(InterviewLevel? level) => level switch
    {
        InterviewLevel.Mid => [2, 1, 3, 2, 3],
        InterviewLevel.Staff => [4, 3, 4, 3, 5],
        _ => [3, 2, 4, 3, 3],
    };
}
