using Interview.Questions;
using Interview.Web.Library.Topics;
using Interview.Web.Study.Guides;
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
        ["replication/single-leader"] = 9,
        ["failures/network-partition"] = 9,
        ["replication/lag"] = 6,
        ["consensus/raft-election"] = 4,
    };

    private QuestionBank Bank => app.Services.GetRequiredService<QuestionBank>();

    [Fact]
    public void Each_has_a_long_guide_with_situations() => Assert.All(ListSections(), section =>
        Assert.True(section.Guide!.IsLong && Bank.FindSituations(section.Topic.Slug) is not null, section.Topic.Slug));

    [Fact]
    public void Each_has_ten_closed_questions_lists_eight_and_saves_three() => Assert.All(ListSections(), section =>
    {
        var written = Bank.QuestionsWithRetired.Where(question => question.Topic == section.Topic.Slug);
        if (SmallTopics.TryGetValue(section.Topic.Slug, out var closed))
        {
            Assert.InRange(section.Questions.Count(IsClosed), closed, int.MaxValue);
            return;
        }

        Assert.True(written.Count(IsClosed) >= 10, section.Topic.Slug);
        Assert.True(section.Questions.Count(IsClosed) >= 8, section.Topic.Slug);
        Assert.True(section.HeldBack.Distinct().Count(IsClosed) == 3, section.Topic.Slug);
    });

    [Fact]
    public void Every_topic_of_the_core_subjects_has_situations() => Assert.All(
        Bank.Topics.Where(topic => topic.Module.Slug is "concurrency" or "replication" or "failures" or "consensus"),
        topic => Assert.True(Bank.FindSituations(topic.Slug) is not null, topic.Slug));

    [Fact]
    public async Task Test_yourself_lists_all_but_the_saved_questions()
    {
        var section = ListSections()[0];

        var page = await app.CreateClient().Page(section.Address);

        var listed = page.QuerySelectorAll("#test-yourself li > a").Select(link => link.TextContent).ToList();
        Assert.Equal(section.Questions.Length - 3, listed.Count);
        Assert.DoesNotContain(section.HeldBack, question => listed.Contains(question.Title));
    }

    private static bool IsClosed(Question question) => ClosedKinds.Contains(question.Kind, StringComparer.Ordinal);

    private List<ChapterSection> ListSections()
    {
        var topics = Bank.Ranking.Where(entry => entry.Rounds.Any(round => round != RoundKind.Concurrency))
            .Select(entry => entry.Topic)
            .Concat(Bank.FindQuiz("distributed-systems-30")!.Questions.Select(question => question.Topic))
            .ToHashSet(StringComparer.Ordinal);
        var sections = new ChapterCatalog(Bank).All.SelectMany(chapter => chapter.Sections)
            .Where(section => topics.Contains(section.Topic.Slug))
            .ToList();
        Assert.Equal(topics.Count, sections.Count);
        return sections;
    }
}
