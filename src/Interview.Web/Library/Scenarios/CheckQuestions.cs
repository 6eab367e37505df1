using Interview.Practice.Learning;
using Interview.Questions;
using Interview.Web.Simulations.Catalog;

namespace Interview.Web.Library.Scenarios;

/// <summary>Picks the question that "Check yourself" asks after a scenario.</summary>
internal static class CheckQuestions
{
    private const string SingleChoice = "single-choice";

    /// <summary>
    /// Picks the story's own question, and after that the easiest new one of its topics, first topic first. With none
    /// left, it picks the one that was answered longest ago.
    /// </summary>
    public static Question? Pick(
        QuestionBank bank, ScenarioEntry entry, IReadOnlyDictionary<string, SkillRecord> skills)
    {
        var candidates = List(bank, entry).ToList();
        return candidates.Find(question => !skills.ContainsKey(question.Id))
            ?? candidates.MinBy(question => skills[question.Id].LastAt);
    }

    private static IEnumerable<Question> List(QuestionBank bank, ScenarioEntry entry)
    {
        var own = bank.Questions.Where(question => question.Id == entry.Story?.CheckQuestion);
        var others = (entry.Text?.Topics ?? []).SelectMany(topic => bank.Questions
            .Where(question => question.Topic == topic && question.Kind == SingleChoice)
            .OrderBy(question => question.Level));
        return own.Concat(others);
    }
}
