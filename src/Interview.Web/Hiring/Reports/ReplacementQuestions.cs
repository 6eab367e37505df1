using Interview.Data.Hiring.Leaks;
using Interview.Data.Hiring.Sets;
using Interview.Questions;

namespace Interview.Web.Hiring.Reports;

/// <summary>Suggests a replacement for an overexposed question.</summary>
internal static class ReplacementQuestions
{
    /// <summary>
    /// Finds a question in the same subject, within one level, that isn't overexposed itself. Prefers the same topic,
    /// then the same kind and level, a nonpublic answer, and the fewest candidates. Returns null if there is none.
    /// </summary>
    /// <param name="overexposed">The question to replace.</param>
    /// <param name="others">The questions available to the team that aren't already in the set.</param>
    /// <param name="exposures">How well known each question is.</param>
    public static Question? Find(
        Question overexposed, IEnumerable<Question> others, IReadOnlyDictionary<string, Exposure> exposures) =>
        others
            .Where(question => question.Id != overexposed.Id && IsSimilar(question, overexposed))
            .Where(question => exposures.GetValueOrDefault(question.Id) is not { NeedsSuccessor: true })
            .OrderByDescending(question => question.Topic == overexposed.Topic)
            .ThenByDescending(question => question.Kind == overexposed.Kind)
            .ThenByDescending(question => question.Level == overexposed.Level)
            .ThenBy(SnapshotItem.IsAnswerPublic)
            .ThenBy(question => exposures.GetValueOrDefault(question.Id)?.Seen ?? 0)
            .FirstOrDefault();

    private static bool IsSimilar(Question question, Question other) =>
        GetSubject(question) == GetSubject(other)
        && Math.Abs(question.Level - other.Level) <= 1
        && NeedsLongAnswer(question) == NeedsLongAnswer(other);

    private static string GetSubject(Question question) => question.Topic.Split('/')[0];

    private static bool NeedsLongAnswer(Question question) => question.Kind is "open" or "code";
}
