using Interview.Data.Teams.Leaks;
using Interview.Data.Teams.Sets;
using Interview.Questions;

namespace Interview.Web.Hiring.Reports;

/// <summary>Suggests a replacement for an overexposed question.</summary>
internal static class ReplacementQuestions
{
    /// <summary>
    /// Finds a question in the same module, within one level, that isn't overexposed itself. Prefers the same topic,
    /// then the same kind and level, a nonpublic answer, and the fewest candidates. Returns null if there is none.
    /// </summary>
    /// <param name="worn">The question to replace.</param>
    /// <param name="others">The questions available to the team that aren't already in the set.</param>
    /// <param name="seen">How well known each question is.</param>
    public static Question? Find(
        Question worn, IEnumerable<Question> others, IReadOnlyDictionary<string, Exposure> seen) =>
        others
            .Where(
                question => question.Id != worn.Id
                    && GetModule(question) == GetModule(worn)
                    && Math.Abs(question.Level - worn.Level) <= 1)
            .Where(
                question => IsLong(question) == IsLong(worn)
                    && seen.GetValueOrDefault(question.Id)?.NeedsSuccessor != true)
            .OrderBy(question => (
                question.Topic != worn.Topic,
                question.Kind != worn.Kind,
                question.Level != worn.Level,
                FrozenItem.IsAnswerPublic(question),
                seen.GetValueOrDefault(question.Id)?.Seen ?? 0))
            .FirstOrDefault();

    private static string GetModule(Question question) => question.Topic.Split('/')[0];

    private static bool IsLong(Question question) => question.Kind is "open" or "code";
}
