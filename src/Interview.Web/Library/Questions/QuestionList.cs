using System.Collections.Immutable;
using Interview.Data.Bookmarks;
using Interview.Playback.Formatting;
using Interview.Practice.Learning;
using Interview.Questions;
using Interview.Questions.Kinds;
using Interview.Questions.Kinds.Code;
using Interview.Web.Library.Bookmarks;
using Interview.Web.Library.Search;
using Interview.Web.Library.Topics;

namespace Interview.Web.Library.Questions;

/// <summary>The questions that match a query, with a heading and filter counts.</summary>
/// <param name="Rows">The matching questions, ordered by relevance, or else by topic and easiest first.</param>
/// <param name="Total">The number of matches, regardless of status.</param>
/// <param name="Counts">The number of matches for each status filter.</param>
/// <param name="SavedCounts">The number of matches for each bookmark filter.</param>
/// <param name="Heading">What the rows are, such as <c>12 replication questions you missed</c>.</param>
public sealed record QuestionList(
    ImmutableArray<QuestionRow> Rows,
    int Total,
    ImmutableDictionary<QuestionStatus, int> Counts,
    ImmutableDictionary<BookmarkFilter, int> SavedCounts,
    string Heading)
{
    /// <summary>The most questions that a practice session takes from a list.</summary>
    internal const int PracticeLength = 10;

    internal SearchQuery Query { get; private init; } = new();

    /// <summary>The title of the list's topic or subject, or null if it has none.</summary>
    internal string? TopicTitle { get; private init; }

    /// <summary>The rows that Next and a practice session can ask. A coding exercise has its own page.</summary>
    internal IEnumerable<QuestionRow> Askable => Rows.Where(row => row.Question is not CodeQuestion);

    /// <summary>The IDs of all matches in order, whatever their status, so that answering doesn't change it.</summary>
    private ImmutableArray<string> Order { get; init; } = [];

    /// <summary>Lists what's left to ask after a question, even if its answer has taken it off the list.</summary>
    internal List<Question> ListAfter(string id)
    {
        var later = Order.SkipWhile(other => other != id).Skip(1).ToHashSet(StringComparer.Ordinal);
        return [.. Askable.Select(row => row.Question).Where(question => later.Contains(question.Id))];
    }

    /// <summary>
    /// Chooses a practice session's questions, easiest first. A long list skips what's correct or self-checked, and
    /// prefers what's new, and then what was answered longest ago, so that each session gets further.
    /// </summary>
    internal List<Question> ChooseToPractice(IReadOnlyDictionary<string, SkillRecord> skills)
    {
        var rows = Askable.ToList();
        var open = rows.FindAll(row => row.Statuses[0] is QuestionStatus.New or QuestionStatus.Missed);
        if (rows.Count > PracticeLength && open.Count > 0)
        {
            rows = open;
        }

        var chosen = rows.OrderBy(row => skills.GetValueOrDefault(row.Question.Id)?.LastAt).Take(PracticeLength);
        return [.. rows.Intersect(chosen).Select(row => row.Question).OrderBy(question => question.Level)];
    }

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
        // The results of a search are already ordered by relevance.
        var matches = found.Entries.Select(CreateRow);
        List<QuestionRow> allRows = [.. query.Text.Length > 0 ? matches : Sort(matches, row => row.Question, bank)];
        var rowsMatchingStatus = allRows.FindAll(MatchesStatusFilter);
        var rowsMatchingBookmark = allRows.FindAll(MatchesBookmarkFilter);
        var rows = rowsMatchingStatus.Where(MatchesBookmarkFilter).ToImmutableArray();

        // Each filter's counts apply the other filter, but not its own.
        var statusCounts = rowsMatchingBookmark
            .SelectMany(row => row.Statuses)
            .CountBy(questionStatus => questionStatus)
            .ToImmutableDictionary();
        var bookmarkCounts = Enum.GetValues<BookmarkFilter>().ToImmutableDictionary(
            view => view, view => rowsMatchingStatus.Count(row => BookmarkList.Matches(view, row.Saved)));
        return new QuestionList(
            rows, rowsMatchingBookmark.Count, statusCounts, bookmarkCounts, FormatHeading(rows.Length, bank, query))
        {
            Query = query,
            TopicTitle = FindTopicTitle(bank, query),
            Order = [.. allRows.Select(row => row.Question.Id)],
        };

        bool MatchesStatusFilter(QuestionRow row) => query.Status is not { } wanted || row.Statuses.Contains(wanted);

        bool MatchesBookmarkFilter(QuestionRow row) => BookmarkList.Matches(query.Saved, row.Saved);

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

    /// <summary>Sorts by subject and topic, and then easiest first.</summary>
    internal static IEnumerable<T> Sort<T>(IEnumerable<T> items, Func<T, Question> getQuestion, QuestionBank bank)
    {
        var topicRanks = bank.Topics.OrderBy(topic => CoreSubjects.GetRank(topic.Subject.Slug)).Index()
            .ToDictionary(topic => topic.Item.Slug, topic => topic.Index, StringComparer.Ordinal);
        return items.OrderBy(item => topicRanks.GetValueOrDefault(getQuestion(item).Topic, topicRanks.Count))
            .ThenBy(item => getQuestion(item).Level);
    }

    private static string? FindTopicTitle(QuestionBank bank, SearchQuery query) =>
        bank.Topics.FirstOrDefault(topic => topic.Slug == query.Topic)?.Title
        ?? bank.Topics.FirstOrDefault(topic => topic.Subject.Slug == query.Topic)?.Subject.Title;

    private static string FormatHeading(int count, QuestionBank bank, SearchQuery query)
    {
        var topicTitle = FindTopicTitle(bank, query);
        var number = count == 0 ? "No" : Numbers.FormatCount(count);
        var noun = count == 1 ? "question" : "questions";
        var subject = query.Saved switch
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
            QuestionStatus.Due => " back today",
            QuestionStatus.Missed => " you got wrong",
            QuestionStatus.Solved => " you answered correctly",
            QuestionStatus.SelfChecked => " you checked yourself",
            _ => "",
        };
        return $"{number} {subject}{status}";
    }
}
