using System.Collections.Concurrent;
using System.Collections.Frozen;
using System.Collections.Immutable;
using Interview.Mocks.Rounds;
using Interview.Practice.Coaching;
using Interview.Questions;
using Interview.Questions.Kinds.Code;
using Interview.Questions.Kinds.Drills;
using Interview.Questions.Kinds.Open;

namespace Interview.Web.Study.Today;

/// <summary>Converts the question bank to the syllabus that the coach plans from.</summary>
/// <remarks>After the core topics, presets determine priority: topics in shorter presets rank higher.</remarks>
internal sealed class BankSyllabus(QuestionBank bank)
{
    /// <summary>The one guide that everyone reads.</summary>
    public const string AnswerShapeTopic = "technique/answer-shape";

    private readonly Lazy<ImmutableArray<SyllabusTopic>> _topics = new(() => BuildTopics(bank));

    private readonly ConcurrentDictionary<string, ImmutableArray<SyllabusTopic>> _presetTopics =
        new(StringComparer.Ordinal);

    private readonly Lazy<ImmutableArray<Design>> _designs = new(() =>
    [
        .. bank.Mocks.Where(mock => mock.IsDesign)
            .OrderBy(mock => mock.Rank ?? int.MaxValue)
            .Select(mock => new Design(mock.Slug, mock.Topics)
            {
                Stages = [.. mock.Stages.Select(stage => StageIds.GetQuestionId(mock, stage))],
            }),
    ]);

    private readonly Lazy<ImmutableArray<SyllabusExercise>> _exercises = new(() =>
    [
        .. bank.Exercises.Where(exercise => !exercise.IsBackground)
            .OrderBy(exercise => bank.Plans
                .Where(plan => plan.Days.Any(day => day.Read.Contains(exercise.Topic, StringComparer.Ordinal)))
                .Min(plan => (int?)plan.Days.Length) ?? int.MaxValue)
            .Select(exercise => new SyllabusExercise(exercise.Name, exercise.Topic, exercise.Level, exercise.Minutes)),
    ]);

    private FrozenDictionary<string, string> TopicsByQuestion => field ??= bank.Questions.Where(IsReviewed)
        .ToFrozenDictionary(question => question.Id, question => question.Topic, StringComparer.Ordinal);

    /// <summary>Gets a learner's syllabus. Their own questions are also reviewed, and have no topic.</summary>
    public Syllabus WithOwnQuestions(IEnumerable<Question> own, StudyPlan? preset = null)
    {
        var ids = own.Where(IsReviewed).Select(question => question.Id).ToHashSet(StringComparer.Ordinal);
        var topics = preset is null
            ? _topics.Value
            : _presetTopics.GetOrAdd(preset.Slug, _ => preset.Arrange(_topics.Value, bank));
        return new Syllabus(
            topics, _designs.Value, id => ids.Contains(id) ? "" : TopicsByQuestion.GetValueOrDefault(id))
        {
            Exercises = _exercises.Value,
        };
    }

    /// <summary>
    /// Determines whether a question gets spaced reviews. Open questions take minutes, so they return as speaking
    /// practice instead.
    /// </summary>
    /// <remarks>A coding exercise is done once it passes.</remarks>
    private static bool IsReviewed(Question question) => question is not (OpenQuestion or CodeQuestion);

    private static ImmutableArray<SyllabusTopic> BuildTopics(QuestionBank bank)
    {
        var plans = bank.Plans.OrderBy(plan => plan.Days.Length)
            .Select(plan => plan.Days.Select(day => day.Read.Select(bank.FindTopic).OfType<Topic>()))
            .ToList();
        var modules = plans.SelectMany(days => days.SelectMany(day => day)).Concat(bank.Topics)
            .Select(topic => topic.Module).Distinct().ToList();
        var taught = bank.Topics.OrderBy(topic => modules.IndexOf(topic.Module)).ToList();
        var questions = GroupQuestions(bank);
        var spoken = bank.Questions.Where(question => question is OpenQuestion { IsBackground: false })
            .Select(question => question.Topic).ToHashSet(StringComparer.Ordinal);
        var core = bank.CoreTopics.ToList();
        return
        [
            .. plans.Append(bank.Topics.GroupBy(topic => topic.Module))
                .SelectMany((groups, rank) => Interleave(groups).Select(topic => (Topic: topic, Group: rank)))
                .DistinctBy(asked => asked.Topic)
                .OrderByDescending(asked => core.Contains(asked.Topic.Slug))
                .ThenBy(asked => core.IndexOf(asked.Topic.Slug))
                .Where(asked => questions.Contains(asked.Topic.Slug)
                    && bank.Guides.Any(guide => guide.Topic == asked.Topic.Slug))
                .Select(asked => new SyllabusTopic(
                    asked.Topic.Slug,
                    asked.Group,
                    taught.IndexOf(asked.Topic),
                    [.. questions[asked.Topic.Slug]],
                    bank.Scenarios.FirstOrDefault(scenario => scenario.Topics[0] == asked.Topic.Slug)?.Slug)
                {
                    IsCore = core.Contains(asked.Topic.Slug),
                    HasModelAnswer = spoken.Contains(asked.Topic.Slug),
                    IsAlwaysRead = asked.Topic.Slug == AnswerShapeTopic,
                }),
        ];
    }

    /// <summary>The first of each group, then the second: a short plan covers a bit of everything.</summary>
    private static IEnumerable<Topic> Interleave(IEnumerable<IEnumerable<Topic>> groups) =>
        groups.SelectMany(group => group.Index()).OrderBy(entry => entry.Index).Select(entry => entry.Item);

    private static ILookup<string, SyllabusQuestion> GroupQuestions(QuestionBank bank)
    {
        var quizzes = bank.Quizzes
            .SelectMany(quiz => quiz.Questions).CountBy(question => question.Id).ToDictionary(StringComparer.Ordinal);
        return bank.Questions
            .Where(question => IsReviewed(question) && question is not (DrillQuestion or { IsBackground: true }))
            .ToLookup(
                question => question.Topic,
                question => new SyllabusQuestion(question.Id, question.Level, quizzes.GetValueOrDefault(question.Id)),
                StringComparer.Ordinal);
    }
}
