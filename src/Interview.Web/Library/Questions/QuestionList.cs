using System.Collections.Immutable;
using Interview.Data.Bookmarks;
using Interview.Playback.Formatting;
using Interview.Questions;
using Interview.Questions.Kinds;
using Interview.Web.Library.Bookmarks;
using Interview.Web.Library.Search;

namespace Interview.Web.Library.Questions;

/// <summary>The questions that match a query, with a heading and filter counts.</summary>
/// <param name="Rows">The matching questions, ordered by relevance or else by what the learner should do next.</param>
/// <param name="Total">The number of matches, regardless of status.</param>
/// <param name="Counts">The number of matches for each status filter.</param>
/// <param name="KeptCounts">The number of matches for each bookmark filter.</param>
/// <param name="Heading">What the rows are, such as <c>12 replication questions you missed</c>.</param>
public sealed record QuestionList(
    ImmutableArray<QuestionRow> Rows,
    int Total,
    ImmutableDictionary<QuestionStatus, int> Counts,
    ImmutableDictionary<BookmarkFilter, int> KeptCounts,
    string Heading)
{
    /// <summary>Runs a query and builds the list of matching questions.</summary>
    /// <param name="query">The search text and filters.</param>
    /// <param name="bank">The questions.</param>
    /// <param name="find">Finds the matches, ignoring the filters on the learner's progress.</param>
    /// <param name="status">Returns the learner's statuses for a question ID.</param>
    /// <param name="savedItems">The user's bookmarks and notes, keyed by item.</param>
    internal static QuestionList Build(
        SearchQuery query,
        QuestionBank bank,
        Func<SearchQuery, SearchMatches> find,
        Func<string, ImmutableArray<QuestionStatus>> status,
        IReadOnlyDictionary<string, SavedItem> savedItems)
    {
        var found = find(query);
        var allRows = found.Entries.Select(CreateRow).ToList();
        var rowsMatchingStatus = allRows.FindAll(MatchesStatusFilter);
        var rowsMatchingBookmark = allRows.FindAll(MatchesBookmarkFilter);
        var rows = Sort(rowsMatchingStatus.Where(MatchesBookmarkFilter), query);

        // Each filter's counts apply the other filter, but not its own.
        var statusCounts = rowsMatchingBookmark
            .SelectMany(row => row.Statuses)
            .CountBy(questionStatus => questionStatus)
            .ToImmutableDictionary();
        var bookmarkCounts = Enum.GetValues<BookmarkFilter>().ToImmutableDictionary(
            view => view, view => rowsMatchingStatus.Count(row => BookmarkList.Matches(view, row.Kept)));
        return new QuestionList(
            rows, rowsMatchingBookmark.Count, statusCounts, bookmarkCounts, FormatHeading(rows.Length, bank, query));

        bool MatchesStatusFilter(QuestionRow row) => query.Status is not { } wanted || row.Statuses.Contains(wanted);

        bool MatchesBookmarkFilter(QuestionRow row) => BookmarkList.Matches(query.Kept, row.Kept);

        QuestionRow CreateRow(SearchEntry entry)
        {
            var question = entry.Question!;
            var topic = bank.FindTopic(question.Topic);
            return new QuestionRow(
                question,
                topic?.Title ?? question.Topic,
                QuestionKinds.Get(question).Label,
                status(question.Id),
                savedItems.GetValueOrDefault(entry.Id!),
                () => query.Text.Length == 0 ? [] : SearchExcerpt.Build(entry.Texts(), found.Forms));
        }
    }

    private static ImmutableArray<QuestionRow> Sort(IEnumerable<QuestionRow> rows, SearchQuery query)
    {
        // The results of a search are already ordered by relevance.
        if (query.Text.Length > 0)
        {
            return [.. rows];
        }

        return [.. rows.OrderBy(row => QuestionStatuses.GetSortRank(row.Statuses))];
    }

    private static string FormatHeading(int count, QuestionBank bank, SearchQuery query)
    {
        var topicTitle = bank.Topics.FirstOrDefault(topic => topic.Slug == query.Topic)?.Title
            ?? bank.Topics.FirstOrDefault(topic => topic.Module.Slug == query.Topic)?.Module.Title;
        var number = count == 0 ? "No" : Numbers.FormatCount(count);
        var noun = count == 1 ? "question" : "questions";
        var subject = query.Kept switch
        {
            BookmarkFilter.Bookmarks => $"bookmarked {noun}",
            BookmarkFilter.Notes => $"{noun} with notes",
            BookmarkFilter.Mine => $"{noun} you added",
            _ => noun,
        };
        if (topicTitle is not null)
        {
            subject += $" on {Titles.ToMidSentence(topicTitle)}";
        }

        var status = query.Status switch
        {
            QuestionStatus.New => " you haven't tried",
            QuestionStatus.Due => " due for review",
            QuestionStatus.Missed => " you missed",
            QuestionStatus.Solved => " you answered correctly",
            QuestionStatus.SelfChecked => " you checked yourself",
            _ => "",
        };
        return $"{number} {subject}{status}";
    }
}
