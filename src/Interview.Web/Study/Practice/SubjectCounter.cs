using System.Collections.Immutable;
using Interview.Practice.Learning;
using Interview.Questions;
using Interview.Web.Library.Topics;

namespace Interview.Web.Study.Practice;

/// <summary>Counts a learner's answered questions in each subject. The bank is grouped only once.</summary>
internal sealed class SubjectCounter(QuestionBank bank)
{
    private readonly ImmutableArray<(Module Subject, Question[] Questions)> _subjects = GroupBySubject(bank);

    /// <summary>Lists every subject with its count, the core subjects first.</summary>
    public List<(Module Subject, DoneCount Count)> List(IReadOnlyDictionary<string, SkillRecord> skills) =>
        [.. _subjects.Select(entry => (entry.Subject, DoneCount.Of(entry.Questions, skills)))];

    private static ImmutableArray<(Module, Question[])> GroupBySubject(QuestionBank bank)
    {
        var questions = bank.Questions.ToLookup(question => question.Topic, StringComparer.Ordinal);
        return
        [
            .. from topic in bank.Topics
               group topic by topic.Module into topics
               orderby CoreSubjects.GetRank(topics.Key.Slug)
               select (topics.Key, topics.SelectMany(topic => questions[topic.Slug]).ToArray()),
        ];
    }
}
