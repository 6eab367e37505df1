using System.Collections.Immutable;
using Interview.Questions;
using Interview.Questions.Kinds;
using Interview.Questions.Kinds.Drills;
using Interview.Questions.Kinds.SingleChoice;

namespace Interview.Web.Hiring.TeamQuestions;

/// <summary>Starter questions for the editor: the bank's shortest question of each kind.</summary>
internal static class TeamQuestionExamples
{
    private const string SingleChoiceLabel = "One answer";

    /// <summary>The examples and what each demonstrates.</summary>
    public static ImmutableArray<(string Shows, string Text)> List(QuestionBank bank)
    {
        var simulated = bank.Questions.Where(
            question => question is SingleChoiceQuestion { Run.Options.IsEmpty: false, Family: null });
        var withVariants = bank.Questions.Where(question => question.Family is not null);
        var otherKinds = bank.Questions
            .Where(question => question is { Family: null, Check: null, Run: null } or DrillQuestion)
            .GroupBy(question => QuestionKinds.Get(question).Label, StringComparer.Ordinal)
            .OrderBy(kind => kind.Key, StringComparer.Ordinal)
            .Where(kind => kind.Key != SingleChoiceLabel);

        List<(string Shows, string Text)> examples = [(SingleChoiceLabel, TeamQuestionText.Example)];
        AddShortest("One answer, proved by a simulation", simulated);
        AddShortest("Different numbers for each candidate", withVariants);
        foreach (var kind in otherKinds)
        {
            AddShortest(kind.Key, kind);
        }

        return [.. examples];

        void AddShortest(string shows, IEnumerable<Question> questions)
        {
            if (questions.MinBy(question => question.Source.Length) is { } shortest)
            {
                examples.Add((shows, TeamQuestionText.WithoutId(shortest.Source)));
            }
        }
    }
}
