using Interview.Mocks.Rounds;
using Interview.Questions;
using Interview.Questions.Kinds.Drills;
using Interview.Questions.Kinds.Open;
using Interview.Web.Study.Quizzes;

namespace Interview.Web.Tests.Study.Quizzes;

public sealed class FreshExamTests
{
    private static readonly QuestionBank Bank = Hosting.App.WholeBank.Value;

    [Fact]
    public void The_same_seed_draws_the_same_exam_and_another_seed_another()
    {
        Assert.Equal(Draw(seed: 7), Draw(seed: 7));
        Assert.True(Draw(seed: 7).Intersect(Draw(seed: 8)).Count() < ExamGenerator.Length / 2);
    }

    [Fact]
    public void An_exam_covers_every_module_evenly_and_no_topic_twice()
    {
        var drawn = Draw(seed: 1);
        var modules = Bank.Topics.Select(topic => topic.Module).Distinct().Count();

        Assert.Equal(ExamGenerator.Length, drawn.Count);
        Assert.Equal(drawn.Count, drawn.DistinctBy(question => question.Topic).Count());
        var each = drawn
            .CountBy(question => Bank.FindTopic(question.Topic)!.Module).Select(module => module.Value).ToList();
        Assert.Equal(Math.Min(modules, ExamGenerator.Length), each.Count);
        Assert.InRange(each.Max() - each.Min(), 0, 1);
    }

    [Fact]
    public void A_higher_level_gets_harder_questions()
    {
        Assert.True(Average(InterviewLevel.Mid) + 0.5 < Average(InterviewLevel.Senior));
        Assert.True(Average(InterviewLevel.Senior) + 0.3 < Average(InterviewLevel.Staff));

        static double Average(InterviewLevel level) => Draw(seed: 3, level).Average(question => question.Level);
    }

    [Fact]
    public void What_was_seen_comes_last()
    {
        var first = Draw(seed: 5);
        var seen = first.Select(question => question.Id).ToHashSet(StringComparer.Ordinal);

        var second = Draw(seed: 5, seen: seen);

        Assert.Empty(second.Intersect(first));
    }

    [Fact]
    public void Nothing_in_an_exam_has_to_be_steered_or_marked_by_oneself() =>
        Assert.DoesNotContain(Draw(seed: 2), question => question is DrillQuestion or OpenQuestion);

    private static List<Question> Draw(ulong seed, InterviewLevel? level = null, HashSet<string>? seen = null) =>
        [.. ExamGenerator.Draw(Bank, level, question => seen?.Contains(question) == true ? 1 : 0, seed).Questions];
}
