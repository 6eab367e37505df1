using System.Collections.Immutable;
using Interview.Data.Teams.Sets;
using Interview.Questions;
using Interview.Questions.Kinds;

namespace Interview.Web.Hiring.Sets;

/// <summary>How long a set takes, and what it covers. A draw counts as the average of its pool.</summary>
/// <param name="Minutes">The questions' own minutes, or else a rule of thumb by kind.</param>
/// <param name="Modules">The expected number of questions in each module, highest first.</param>
internal sealed record SetCoverage(int Minutes, ImmutableArray<(string Title, double Count)> Modules)
{
    private const int MockStageMinutes = 10;

    public static SetCoverage Compute(SetDefinition set, QuestionBank bank, ImmutableArray<Question> own)
    {
        var chances = set.Sections.SelectMany(section => section.Parts).SelectMany(ListChances).ToList();
        var modules = chances
            .GroupBy(entry => GetModule(entry.Question), StringComparer.Ordinal)
            .Select(module => (Title: module.Key, Count: module.Sum(entry => entry.Chance)))
            .OrderByDescending(module => module.Count);
        var minutes = chances.Sum(entry => entry.Chance * EstimateMinutes(entry.Question));
        return new SetCoverage((int)Math.Round(minutes), [.. modules]);

        string GetModule(Question question) =>
            question.TeamTopic ?? bank.FindTopic(question.Topic)?.Module.Title ?? question.Topic;

        IEnumerable<(Question Question, double Chance)> ListChances(SetPart part)
        {
            if (part is DrawnPart draw)
            {
                var matching = own.Concat(bank.Questions)
                    .Where(question => draw.Matches(question) && !set.HasFixedQuestion(question));
                var pool = draw.GetPool(matching, FrozenItem.IsAnswerPublic);
                return pool.Select(question => (question, (double)draw.Count / pool.Count));
            }

            var id = ((FixedPart)part).Question;
            var found = own.FirstOrDefault(question => question.Id == id) ?? bank.FindPublic(id);
            return found is null ? [] : [(found, 1)];
        }
    }

    public static int EstimateMinutes(Question question)
    {
        if (question.SuggestedMinutes is { } minutes)
        {
            return minutes;
        }

        return SetQuestionLabels.IsMockStage(question)
            ? MockStageMinutes
            : QuestionKinds.Get(question).EstimateMinutes(question);
    }
}
