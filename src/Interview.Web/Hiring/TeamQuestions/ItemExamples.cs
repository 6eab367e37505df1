using System.Collections.Immutable;
using Interview.Questions;
using Interview.Questions.Kinds;
using Interview.Questions.Kinds.Drills;
using Interview.Questions.Kinds.SingleChoice;

namespace Interview.Web.Hiring.TeamQuestions;

/// <summary>Starter questions for the editor: the bank's shortest question of each kind.</summary>
internal static class ItemExamples
{
    /// <summary>The examples and what each demonstrates.</summary>
    public static ImmutableArray<(string Shows, string Text)> List(QuestionBank bank)
    {
        var plain = bank.Questions.Where(
            question => question is { Family: null, Check: null, Run: null } or DrillQuestion);
        return
        [
            ("One answer", ItemText.Example),
            .. FindShortest("One answer, proved by a simulation", bank.Questions.Where(question =>
                question is SingleChoiceQuestion { Run.Options.IsEmpty: false, Family: null })),
            .. FindShortest("Different numbers for each candidate", bank.Questions.Where(question =>
                question.Family is not null)),
            .. plain.GroupBy(question => QuestionKinds.Get(question).Label, StringComparer.Ordinal)
            .OrderBy(kind => kind.Key, StringComparer.Ordinal)
                .Where(kind => kind.Key != "One answer").SelectMany(kind => FindShortest(kind.Key, kind)),
        ];
    }

    private static IEnumerable<(string Shows, string Text)> FindShortest(
        string shows, IEnumerable<Question> questions) =>
        questions.MinBy(question => question.Source.Length) is { } shortest
            ? [(shows, ItemText.WithoutId(shortest.Source))]
            : [];
}
