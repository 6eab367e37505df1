using System.Collections.Immutable;
using Interview.Questions;
using Interview.Web.Library.Topics;

namespace Interview.Web.Study.Guides;

/// <summary>The chapters of the bank.</summary>
internal sealed class ChapterCatalog(QuestionBank bank)
{
    /// <summary>The chapters, in teaching order.</summary>
    public ImmutableArray<Chapter> All { get; } = BuildChapters(bank);

    /// <summary>The addresses of all chapters and guides.</summary>
    public IEnumerable<string> Addresses =>
        All.Select(chapter => chapter.Address).Concat(AllTopics.Select(section => section.Address));

    private IEnumerable<ChapterSection> Sections => All.SelectMany(chapter => chapter.Sections);

    private IEnumerable<ChapterSection> AllTopics => Sections.SelectMany(section => section.SelfAndCovered);

    private ILookup<string, ChapterSection> TopicsByAnchor =>
        field ??= AllTopics.ToLookup(section => section.Anchor, StringComparer.Ordinal);

    /// <summary>Returns a topic's chapter and section, or null if the topic doesn't exist.</summary>
    /// <param name="module">What the topic's slug begins with, or its module's slug, which can differ.</param>
    /// <param name="name">The rest of the topic's slug.</param>
    public (Chapter Chapter, ChapterSection Section)? Find(string module, string name)
    {
        var slug = $"{module}/{name}";
        var found = TopicsByAnchor[name].FirstOrDefault(
            section => section.Topic.Slug == slug || section.Topic.Module.Slug == module);
        if (found is null)
        {
            return null;
        }

        return (All.First(chapter => chapter.Module == found.Topic.Module), found);
    }

    /// <summary>Finds the next written guide, possibly in the next chapter. Returns null after the last one.</summary>
    public ChapterSection? FindNext(ChapterSection section) => Sections
        .SkipWhile(other => !other.SelfAndCovered.Contains(section)).Skip(1)
        .FirstOrDefault(other => other.Guide is not null);

    /// <summary>Lists the keys of all topics that share an item's guide, or just the item if it isn't one.</summary>
    public IEnumerable<string> ListItemsOfGuide(string item) => Sections
        .Select(section => section.SelfAndCovered.Select(topic => topic.Item))
        .FirstOrDefault(items => items.Contains(item, StringComparer.Ordinal), [item]);

    private static ImmutableArray<Chapter> BuildChapters(QuestionBank bank)
    {
        var guides = bank.Guides.ToDictionary(guide => guide.Topic, StringComparer.Ordinal);
        var questions = bank.Questions.ToLookup(question => question.Topic, StringComparer.Ordinal);
        var covered = bank.Topics.ToLookup(FindCoveringTopic, StringComparer.Ordinal);
        var heldBack = new HeldBackQuestions(bank);
        return [.. bank.Topics.GroupBy(topic => topic.Module).Select(topics => CreateChapter(topics.Key, topics))];

        Chapter CreateChapter(Module module, IEnumerable<Topic> topics) =>
            new(module, [.. topics.Where(topic => FindCoveringTopic(topic) is null).Select(CreateSection)]);

        string? FindCoveringTopic(Topic topic) => guides.GetValueOrDefault(topic.Slug)?.CoveredBy?.Topic;

        ChapterSection CreateSection(Topic topic)
        {
            var easiestFirst = covered[topic.Slug].Prepend(topic)
                .SelectMany(sectionTopic => questions[sectionTopic.Slug])
                .OrderBy(question => question.Level);
            return new(topic, guides.GetValueOrDefault(topic.Slug), [.. easiestFirst])
            {
                Covered = [.. covered[topic.Slug].Select(CreateSection)],
                HeldBack = heldBack.Pick([.. questions[topic.Slug]]),
            };
        }
    }
}
