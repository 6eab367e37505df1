using System.Collections.Immutable;
using Interview.Questions;
using Interview.Web.Library.Search;

namespace Interview.Web.Library.Topics;

/// <summary>The guides of a module, in the order of teaching.</summary>
/// <param name="Sections">One for each topic that no other topic's guide covers.</param>
public sealed record Chapter(Module Module, ImmutableArray<ChapterSection> Sections)
{
    /// <summary>The chapter's URL.</summary>
    public string Address => GetUrl(Module);

    /// <summary>The sections that have a guide.</summary>
    public IEnumerable<ChapterSection> Written => Sections.Where(section => section.Guide is not null);

    /// <summary>The summary of the chapter's first guide.</summary>
    public string? Summary => Written.FirstOrDefault()?.Guide!.Summary;

    internal static string GetUrl(Module module) => $"/guides/{module.Slug}";
}

/// <summary>A chapter's guide and questions for one topic.</summary>
/// <param name="Guide">The topic's guide, or null if it has none.</param>
/// <param name="Questions">The questions about it, the easier ones first.</param>
public sealed record ChapterSection(Topic Topic, Guide? Guide, ImmutableArray<Question> Questions)
{
    private const int WordsPerMinute = 180;

    public string Title => Guide?.Title ?? Topic.Title;

    /// <summary>The other topics that its guide covers. They keep their URLs, bookmarks, and notes.</summary>
    public ImmutableArray<ChapterSection> Covered { get; init; } = [];

    /// <summary>The questions that the guide doesn't list, so that later reviews have new ones.</summary>
    public ImmutableArray<Question> HeldBack { get; init; } = [];

    public IEnumerable<ChapterSection> SelfAndCovered => Covered.Prepend(this);

    /// <summary>The section's anchor on its chapter's page.</summary>
    public string Anchor => Topic.Slug[(Topic.Slug.IndexOf('/', StringComparison.Ordinal) + 1)..];

    /// <summary>The guide's key for bookmarks and notes.</summary>
    public string Item { get; } = SearchEntry.GuidePrefix + Topic.Slug;

    /// <summary>The guide's URL.</summary>
    public string Address { get; } = GetUrl(Topic);

    /// <summary>The estimated reading time, including a minute for the diagrams.</summary>
    public int Minutes => GetMinutes(Guide);

    internal static int GetMinutes(Guide? guide) => ((guide?.Words ?? 0) / WordsPerMinute) + 1;

    /// <summary>Gets the URL of a topic's guide.</summary>
    internal static string GetUrl(Topic topic) => $"/guides/{topic.Slug}";
}
