using Interview.Questions;
using Interview.Web.Study.Topics;
using Interview.Web.Tests.Hosting;
using Microsoft.Extensions.DependencyInjection;

namespace Interview.Web.Tests.Study;

/// <summary>The topics of the system design and distributed systems rounds, and of the 30-question quiz.</summary>
[Collection(nameof(SharedApp))]
public sealed class CoreTopicTests(App app)
{
    private static readonly string[] ClosedKinds =
        ["single-choice", "multiple-choice", "true-false", "numeric", "order", "match", "cloze"];

    /// <summary>The topics that still have fewer than ten closed questions, and how many they have.</summary>
    private static readonly Dictionary<string, int> SmallTopics = new(StringComparer.Ordinal)
    {
        ["replication/lag"] = 6,
        ["consensus/raft-election"] = 5,
    };

    private QuestionBank Bank => app.Services.GetRequiredService<QuestionBank>();

    [Fact]
    public void Each_has_situations_and_all_but_one_a_long_guide()
    {
        var outlines = ListOutlines();

        Assert.All(outlines, outline => Assert.True(outline.Situations.Count > 0, outline.Slug));
        Assert.Equal("resilience/bulkhead", Assert.Single(outlines, outline => !outline.Guide!.IsLong).Slug);
    }

    [Fact]
    public void Each_has_ten_closed_questions_and_lists_eight() => Assert.All(ListOutlines(), outline =>
    {
        var written = Bank.QuestionsWithRetired.Where(question => question.Topic == outline.Slug);
        if (SmallTopics.TryGetValue(outline.Slug, out var closed))
        {
            Assert.InRange(outline.Questions.Count(IsClosed), closed, int.MaxValue);
            return;
        }

        Assert.True(written.Count(IsClosed) >= 10, outline.Slug);
        Assert.True(outline.Questions.Count(IsClosed) >= 8, outline.Slug);
    });

    [Fact]
    public void Every_topic_of_the_core_subjects_has_situations() => Assert.All(
        Bank.Topics.Where(topic => topic.Subject.Slug is "concurrency" or "replication" or "failures" or "consensus"),
        topic => Assert.True(Bank.FindSituations(topic.Slug) is not null, topic.Slug));

    private static bool IsClosed(Question question) => ClosedKinds.Contains(question.Kind, StringComparer.Ordinal);

    private List<TopicOutline> ListOutlines()
    {
        var topics = Bank.Ranking.Where(entry => entry.Rounds.Any(round => round != RoundKind.Concurrency))
            .Select(entry => entry.Topic)
            .Concat(Bank.FindQuiz("distributed-systems-30")!.Questions.Select(question => question.Topic))
            .ToHashSet(StringComparer.Ordinal);
        var outlines = new TopicCatalog(Bank).All.Where(outline => topics.Contains(outline.Slug)).ToList();
        Assert.Equal(topics.Count, outlines.Count);
        return outlines;
    }
}
