using System.Collections.Immutable;
using Interview.Questions.Checking;
using Interview.Questions.Kinds.Code;
using Interview.Questions.Kinds.Drills;

namespace Interview.Questions;

/// <summary>Measures how well the bank's questions and guides cover each topic.</summary>
public static class Coverage
{
    /// <summary>Returns each subject's coverage, in the order of <c>topics.yaml</c>.</summary>
    public static ImmutableArray<SubjectCoverage> Of(QuestionBank bank)
    {
        var guides = bank.Guides.Select(guide => guide.Topic).ToHashSet(StringComparer.Ordinal);
        var questions = bank.Questions.ToLookup(question => question.Topic, StringComparer.Ordinal);
        var subjects = bank.Topics
            .Select(topic => new TopicCoverage(topic, guides.Contains(topic.Slug), [.. questions[topic.Slug]]))
            .GroupBy(coverage => coverage.Topic.Subject);
        return [.. subjects.Select(topics => new SubjectCoverage(topics.Key, [.. topics]))];
    }

    /// <summary>Whether running something decides the answer: the question's run, a drill, or the judge.</summary>
    public static bool IsProved(Question question) =>
        question is DrillQuestion or CodeQuestion || KeyProof.IsProved(question);
}

/// <summary>The question and guide coverage of a subject.</summary>
/// <param name="Subject">The subject.</param>
/// <param name="Topics">Its topics in the order of teaching.</param>
public sealed record SubjectCoverage(Subject Subject, ImmutableArray<TopicCoverage> Topics)
{
    private const int MinKinds = 5;

    /// <summary>The questions of all its topics.</summary>
    public ImmutableArray<Question> Questions { get; } = [.. Topics.SelectMany(topic => topic.Questions)];

    /// <summary>The kinds of question that it has, by name.</summary>
    public ImmutableArray<string> Kinds =>
    [
        .. Questions.Select(question => question.Kind).Distinct(StringComparer.Ordinal).Order(StringComparer.Ordinal),
    ];

    /// <summary>Descriptions of missing coverage: first the subject's, then its topics'.</summary>
    public ImmutableArray<string> Gaps
    {
        get
        {
            var gaps = new List<string>();
            if (Kinds.Length < MinKinds)
            {
                gaps.Add($"{Subject.Title} needs {MinKinds} kinds of question and has {Kinds.Length}.");
            }

            gaps.AddRange(Topics.SelectMany(topic => topic.Gaps));
            return [.. gaps];
        }
    }
}

/// <summary>The question and guide coverage of a topic.</summary>
/// <param name="Topic">The topic.</param>
/// <param name="HasGuide">Whether a guide explains it.</param>
/// <param name="Questions">The questions about it.</param>
public sealed record TopicCoverage(Topic Topic, bool HasGuide, ImmutableArray<Question> Questions)
{
    private const int MinQuestions = 2;
    private const int LevelNeeded = 3;

    /// <summary>Descriptions of the topic's missing coverage.</summary>
    public IEnumerable<string> Gaps
    {
        get
        {
            if (!HasGuide)
            {
                yield return $"{Topic.Slug} has no guide.";
            }

            if (Questions.Length < MinQuestions)
            {
                yield return $"{Topic.Slug} has fewer than {MinQuestions} questions.";
            }

            if (Questions.All(question => question.Level < LevelNeeded))
            {
                yield return $"{Topic.Slug} has no question of level {LevelNeeded} or higher.";
            }
        }
    }
}
