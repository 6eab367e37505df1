using System.Collections.Immutable;
using System.Globalization;
using Interview.Data.Bookmarks;
using Interview.Practice.Learning;
using Interview.Questions;
using Interview.Web.Library.Bookmarks;
using Interview.Web.Library.Questions;
using Interview.Web.Shared.Controls;
using Microsoft.AspNetCore.WebUtilities;

namespace Interview.Web.Library.Search;

/// <summary>A search's text and filters, as encoded in the URL.</summary>
public sealed record SearchQuery
{
    internal const int MaxTextLength = FilterForm.MaxQueryLength;

    /// <summary>The path of the page that runs the search.</summary>
    public string Path { get; init; } = "/search";

    public string Text { get; init; } = "";

    public SearchCategory? Category { get; init; }

    public string? Topic { get; init; }

    public string? Kind { get; init; }

    public int? Level { get; init; }

    /// <summary>The question status to filter by, or null for any status.</summary>
    public QuestionStatus? Status { get; init; }

    /// <summary>The filter on the user's saved items, such as bookmarks and notes.</summary>
    public BookmarkFilter Saved { get; init; }

    public int Page { get; init; } = 1;

    /// <summary>A message for each invalid URL parameter.</summary>
    public ImmutableArray<string> Notices { get; init; } = [];

    /// <summary>Whether the query has a filter that applies only to questions.</summary>
    public bool IsAboutQuestions => Kind is not null || Level is not null || Status is not null;

    /// <summary>Returns the same terms, topic, and bookmark filter across all categories.</summary>
    internal SearchQuery WithAllCategories() => this with { Category = null, Kind = null, Level = null, Status = null };

    /// <summary>
    /// The topics of the subject that <c>Topic</c> names. Their slugs don't have to start with the subject's.
    /// </summary>
    private ImmutableArray<string> SubjectTopics { get; init; } = [];

    /// <summary>Parses a URL. Invalid values are ignored and reported.</summary>
    /// <param name="bank">The bank, which knows the topics and kinds.</param>
    /// <param name="only">The category that the page is limited to, or null if the user can choose.</param>
    /// <param name="address">The query string, including the question mark. May be empty.</param>
    internal static SearchQuery Parse(QuestionBank bank, SearchCategory? only, string address)
    {
        var values = QueryHelpers.ParseQuery(address);
        var notices = ImmutableArray.CreateBuilder<string>();
        var text = GetValue("q") ?? "";
        var topicSlug = GetValue("topic");
        return new SearchQuery
        {
            Path = only is null ? "/search" : $"/{ToQueryValue(only.Value)}",
            Text = text.Length > MaxTextLength ? text[..MaxTextLength] : text,
            Category = only
                ?? ParseOption("in", "category", ListValues<SearchCategory>(), item => ToQueryValue(item!.Value)),
            Topic = ParseOption("topic", "topic", ListTopicAndSubjectSlugs(bank)),
            SubjectTopics =
                [.. bank.Topics.Where(topic => topic.Subject.Slug == topicSlug).Select(topic => topic.Slug)],
            Kind = ParseOption("kind", "kind", bank.Questions.Select(question => question.Kind)),
            Level = ParseOption("level", "level", Enumerable.Range(1, 5).Cast<int?>()),
            Status = ParseOption("status", "status", ListValues<QuestionStatus>(), item => ToQueryValue(item!.Value)),
            Saved = ParseOption("kept", "list", BookmarkList.ListFilters(only), BookmarkList.ToQueryValue),
            Page = Pager.ParsePage(GetValue("page")),
            Notices = notices.ToImmutable(),
        };

        string? GetValue(string key)
        {
            var value = values.GetValueOrDefault(key).ToString().Trim();
            return value.Length > 0 ? value : null;
        }

        T? ParseOption<T>(string key, string noun, IEnumerable<T> options, Func<T, string>? format = null)
        {
            var value = GetValue(key);
            return value is null ? default : FindOption(value, noun, options, format, notices);
        }
    }

    /// <summary>Finds the option with a URL value. If there's none, it adds a notice and returns the default.</summary>
    private static T? FindOption<T>(
        string value,
        string noun,
        IEnumerable<T> options,
        Func<T, string>? format,
        ImmutableArray<string>.Builder notices)
    {
        var match = options.FirstOrDefault(option => (format?.Invoke(option) ?? $"{option}") == value);
        if (EqualityComparer<T>.Default.Equals(match, default))
        {
            notices.Add($"There is no {noun} “{value}”, so every {noun} is shown.");
        }

        return match;
    }

    private static IEnumerable<T?> ListValues<T>()
        where T : struct, Enum => Enum.GetValues<T>().Cast<T?>();

    private static IEnumerable<string> ListTopicAndSubjectSlugs(QuestionBank bank) =>
        bank.Topics.SelectMany(topic => new[] { topic.Slug, topic.Subject.Slug });

    /// <summary>Gets a category's name in the URL and the form.</summary>
    internal static string ToQueryValue(SearchCategory category) => category.ToString().ToLowerInvariant();

    /// <summary>Gets a status's name in the URL and the form.</summary>
    internal static string ToQueryValue(QuestionStatus status) => status.ToString().ToLowerInvariant();

    /// <summary>Whether an entry passes every filter except the search terms and the reader's progress.</summary>
    internal bool Matches(SearchEntry entry) =>
        (Category is null || entry.Category == Category)
        && (Topic is null || entry.Topics.Any(MatchesTopic))
        && (Kind is null || entry.Question?.Kind == Kind)
        && (Level is null || entry.Question?.Level == Level);

    /// <summary>Whether <c>Topic</c> names a single topic, and not a subject.</summary>
    internal bool IsForOneTopic => SubjectTopics.IsEmpty && Topic?.Contains('/', StringComparison.Ordinal) == true;

    private bool MatchesTopic(string topic) =>
        topic == Topic || topic.StartsWith($"{Topic}/", StringComparison.Ordinal)
        || SubjectTopics.Contains(topic, StringComparer.Ordinal);

    /// <summary>Whether an entry passes the filters on what the reader has done.</summary>
    internal bool MatchesProgress(
        IReadOnlyDictionary<string, SkillRecord> skills,
        IReadOnlyDictionary<string, SavedItem> savedItems,
        IReadOnlySet<string> due,
        SearchEntry entry) =>
        MatchesStatus(entry, skills, due) && MatchesBookmarkFilter(entry, savedItems);

    private bool MatchesStatus(
        SearchEntry entry, IReadOnlyDictionary<string, SkillRecord> skills, IReadOnlySet<string> due)
    {
        if (Status is null)
        {
            return true;
        }

        if (entry.Question is null)
        {
            return false;
        }

        var id = entry.Question.Id;
        return QuestionStatuses.Compute(skills.GetValueOrDefault(id), due.Contains(id)).Contains(Status.Value);
    }

    private bool MatchesBookmarkFilter(SearchEntry entry, IReadOnlyDictionary<string, SavedItem> savedItems)
    {
        if (Saved == BookmarkFilter.All)
        {
            return true;
        }

        return entry.Id is not null && BookmarkList.Matches(Saved, savedItems.GetValueOrDefault(entry.Id));
    }

    /// <summary>Gets the URL of another page of the same list.</summary>
    internal string GetPageUrl(int page)
    {
        var values = new Dictionary<string, string?>(StringComparer.Ordinal)
        {
            ["q"] = Text.Length > 0 ? Text : null,
            ["in"] = Category is { } category && Path == "/search" ? ToQueryValue(category) : null,
            ["topic"] = Topic,
            ["kind"] = Kind,
            ["level"] = Level?.ToString(CultureInfo.InvariantCulture),
            ["status"] = Status is { } status ? ToQueryValue(status) : null,
            ["kept"] = Saved == BookmarkFilter.All ? null : BookmarkList.ToQueryValue(Saved),
            ["page"] = page > 1 ? page.ToString(CultureInfo.InvariantCulture) : null,
        };
        return QueryHelpers.AddQueryString(Path, values);
    }
}
