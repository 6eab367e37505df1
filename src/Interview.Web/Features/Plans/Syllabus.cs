using System.Collections.Immutable;
using Interview.Data.Preferences;
using Interview.Questions;
using Interview.Questions.Kinds.Drills;
using Interview.Web.Features.Practice;

namespace Interview.Web.Features.Plans;

/// <summary>What there is to learn for an interview: a lesson for each topic, what is most asked first.</summary>
/// <remarks>
/// The bank's own study plans say what is most asked: the shorter a plan, the more a topic matters that it still has.
/// </remarks>
internal sealed class Syllabus(QuestionBank bank)
{
    private readonly ImmutableArray<Topic> _topics = Topics(bank);
    private readonly ILookup<string, Question> _questions = Questions(bank);

    /// <summary>The modules in the order in which to learn them: as the shortest plan has them.</summary>
    public ImmutableArray<Module> Modules { get; } =
    [
        .. bank.Plans.OrderBy(plan => plan.Days.Length)
            .SelectMany(plan => plan.Days)
            .SelectMany(day => day.Read)
            .Select(bank.FindTopic)
            .OfType<Topic>()
            .Concat(bank.Topics)
            .Select(topic => topic.Module)
            .Distinct(),
    ];

    /// <summary>The lessons for a seniority.</summary>
    public ImmutableArray<Lesson> For(InterviewLevel? level)
    {
        var hardest = AskedLevels.Hardest(level);
        return
        [
            .. _topics.Select(topic => new Lesson(
                topic,
                [.. _questions[topic.Slug].Where(question => question.Level <= hardest).Take(Lesson.MostQuestions)]))
                .Where(lesson => !lesson.Questions.IsEmpty),
        ];
    }

    private static ImmutableArray<Topic> Topics(QuestionBank bank)
    {
        var planned = bank.Plans
            .OrderBy(plan => plan.Days.Length)
            .SelectMany(plan => Across(plan.Days.Select(day => day.Read.AsEnumerable())))
            .Select(bank.FindTopic)
            .OfType<Topic>();
        var others = Across(bank.Topics.GroupBy(topic => topic.Module));
        var taught = bank.Guides.Select(guide => guide.Topic).ToHashSet(StringComparer.Ordinal);
        return [.. planned.Concat(others).Distinct().Where(topic => taught.Contains(topic.Slug))];
    }

    /// <summary>The first of each group, then the second: a short plan covers a bit of everything.</summary>
    private static IEnumerable<T> Across<T>(IEnumerable<IEnumerable<T>> groups) =>
        groups.SelectMany(group => group.Index()).OrderBy(one => one.Index).Select(one => one.Item);

    /// <summary>The questions of each topic: those that most quizzes ask first, and of these the easiest.</summary>
    private static ILookup<string, Question> Questions(QuestionBank bank)
    {
        var quizzes = bank.Quizzes
            .SelectMany(quiz => quiz.Questions).CountBy(question => question.Id).ToDictionary(StringComparer.Ordinal);
        return bank.Questions
            .Where(question => question is not DrillQuestion)
            .OrderByDescending(question => quizzes.GetValueOrDefault(question.Id))
            .ThenBy(question => question.Level)
            .ToLookup(question => question.Topic, StringComparer.Ordinal);
    }
}
