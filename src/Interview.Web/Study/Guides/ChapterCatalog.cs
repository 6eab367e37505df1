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
        All.SelectMany(chapter => chapter.Sections.Select(section => section.Address).Prepend(chapter.Address));

    /// <summary>Returns a topic's chapter and section, or null if the topic doesn't exist.</summary>
    /// <param name="module">What the topic's slug begins with, or its module's slug, which can differ.</param>
    /// <param name="name">The rest of the topic's slug.</param>
    public (Chapter Chapter, ChapterSection Section)? Find(string module, string name)
    {
        var slug = $"{module}/{name}";
        var found = All.SelectMany(chapter => chapter.Sections).FirstOrDefault(section => section.Topic.Slug == slug
            || (section.Topic.Module.Slug == module && section.Anchor == name));
        return found is null ? null : (All.First(chapter => chapter.Module == found.Topic.Module), found);
    }

    /// <summary>Finds the next written guide, possibly in the next chapter. Returns null after the last one.</summary>
    public ChapterSection? FindNext(ChapterSection section) => All.SelectMany(chapter => chapter.Sections)
        .SkipWhile(other => !ReferenceEquals(other, section)).Skip(1)
        .FirstOrDefault(other => other.Guide is not null);

    private static ImmutableArray<Chapter> BuildChapters(QuestionBank bank)
    {
        var guides = bank.Guides.ToDictionary(guide => guide.Topic, StringComparer.Ordinal);
        var questions = bank.Questions.ToLookup(question => question.Topic, StringComparer.Ordinal);
        return
        [
            .. bank.Topics.GroupBy(topic => topic.Module).Select(module => new Chapter(
                module.Key,
                [
                    .. module.Select(topic => new ChapterSection(
                        topic,
                        guides.GetValueOrDefault(topic.Slug),
                        [.. questions[topic.Slug].OrderBy(question => question.Level)])),
                ])),
        ];
    }
}
