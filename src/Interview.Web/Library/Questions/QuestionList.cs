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
    /// <param name="kept">The user's bookmarks and notes, keyed by item.</param>
    internal static QuestionList Build(
        SearchQuery query,
        QuestionBank bank,
        Func<SearchQuery, SearchMatches> find,
        Func<string, ImmutableArray<QuestionStatus>> status,
        IReadOnlyDictionary<string, SavedItem> kept)
    {
        var found = find(query);
        var fitting = found.Entries.Select(CreateRow).ToImmutableArray();
        var ofStatus = fitting.Where(row => query.Status is not { } asked || row.Statuses.Contains(asked)).ToList();
        var rows = ofStatus.Where(MatchesBookmarkFilter)
            .OrderBy(row => query.Text.Length > 0 ? 0 : QuestionStatuses.GetSortRank(row.Statuses))
            .ToImmutableArray();
        return new QuestionList(
            rows,
            fitting.Count(MatchesBookmarkFilter),
            fitting.Where(MatchesBookmarkFilter)
                .SelectMany(row => row.Statuses)
                .CountBy(questionStatus => questionStatus)
                .ToImmutableDictionary(),
            Enum.GetValues<BookmarkFilter>().ToImmutableDictionary(
                view => view, view => ofStatus.Count(row => BookmarkList.Matches(view, row.Kept))),
            FormatHeading(rows.Length, bank, query));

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
                kept.GetValueOrDefault(entry.Id!),
                () => query.Text.Length == 0 ? [] : SearchExcerpt.Build(entry.Texts(), found.Forms));
        }
    }

    private static string FormatHeading(int count, QuestionBank bank, SearchQuery query)
    {
        var about = bank.Topics.FirstOrDefault(topic => topic.Slug == query.Topic)?.Title
            ?? bank.Topics.FirstOrDefault(topic => topic.Module.Slug == query.Topic)?.Module.Title;
        var number = count == 0 ? "No" : Numbers.FormatCount(count);
        var noun = (query.Kept == BookmarkFilter.Bookmarks ? "bookmarked " : "")
            + (count == 1 ? "question" : "questions")
            + query.Kept switch
            {
                BookmarkFilter.Notes => " with notes",
                BookmarkFilter.Mine => " you added",
                _ => "",
            };
        var status = query.Status switch
        {
            QuestionStatus.New => " you haven't tried",
            QuestionStatus.Due => " due for review",
            QuestionStatus.Missed => " you missed",
            QuestionStatus.Solved => " you answered correctly",
            _ => "",
        };
        return $"{number} {noun}{(about is null ? "" : $" on {Titles.ToMidSentence(about)}")}{status}";
    }
}
