using System.Collections.Immutable;
using Interview.Questions;

namespace Interview.Web.Library.Search;

/// <summary>A searchable item.</summary>
/// <param name="Id">
/// The key used for bookmarks and notes on a question, guide, scenario, or design, such as
/// <c>guide/replication/lag</c>.
/// </param>
/// <param name="Category">The item's category.</param>
/// <param name="Title">Its name in lists.</param>
/// <param name="Address">The item's URL.</param>
/// <param name="Topics">The slugs of its topics.</param>
/// <param name="Texts">Reads the item's text from the bank on demand, so that it isn't stored twice.</param>
public sealed record SearchEntry(
    string? Id,
    SearchCategory Category,
    string Title,
    string Address,
    ImmutableArray<string> Topics,
    Func<IEnumerable<string>> Texts)
{
    /// <summary>The prefix of a guide's entry ID, followed by its topic's slug.</summary>
    internal const string GuidePrefix = "guide/";

    /// <summary>The prefix of a worked design's entry ID, followed by its slug.</summary>
    internal const string DesignPrefix = "design/";

    /// <summary>The prefix of a question's entry ID, followed by the question's ID.</summary>
    internal const string QuestionPrefix = "question/";

    /// <summary>The prefix of a scenario's entry ID, followed by its slug.</summary>
    internal const string ScenarioPrefix = "scenario/";

    /// <summary>The item's alternative names.</summary>
    public ImmutableArray<string> Names { get; init; } = [];

    /// <summary>Its summary, headings, and key terms, which count more than its other text.</summary>
    public Func<IEnumerable<string>> Summaries { get; init; } = () => [];

    /// <summary>Text that's searched but never shown in an excerpt, such as model answers.</summary>
    public Func<IEnumerable<string>> HiddenTexts { get; init; } = () => [];

    /// <summary>The question; null for everything else.</summary>
    public Question? Question { get; init; }

    /// <summary>Whether it exists only for its ID, as a retired question or a covered topic does.</summary>
    internal bool IsUnlisted { get; init; }

    internal Func<IEnumerable<SearchPassage>> Passages { get; init; } = () => [];

    /// <summary>In a search result, the passage that answers the query. Null if the whole page does.</summary>
    internal SearchPassage? BestPassage { get; init; }

    internal string ResultUrl =>
        string.IsNullOrEmpty(BestPassage?.Anchor) ? Address : $"{Address}#{BestPassage.Anchor}";
}
