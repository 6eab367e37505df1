using Interview.Mocks.Sessions;
using Interview.Questions;
using Interview.Questions.Kinds;
using Interview.Web.Library.Search;
using Interview.Web.Shared.Controls;

namespace Interview.Web.Library.Questions;

/// <summary>Filter options for questions, used in the list, in search, and on curator pages.</summary>
internal static class QuestionFilters
{
    /// <summary>The filter options for difficulty levels 1 to 5.</summary>
    public static IEnumerable<FilterOption> Levels =>
        Enumerable.Range(1, 5).Select(level => new FilterOption($"{level}", LevelLabels.GetLabel(level)));

    /// <summary>Lists a filter option for each subject, followed by its topics.</summary>
    public static IEnumerable<FilterOption> ListTopics(QuestionBank bank) =>
        bank.Topics.GroupBy(topic => topic.Subject).SelectMany(topics => ListSubjectOptions(topics.Key, topics));

    /// <summary>Lists the kinds among the given questions.</summary>
    public static IEnumerable<FilterOption> ListKinds(IEnumerable<Question> questions) => questions
        .DistinctBy(question => question.Kind, StringComparer.Ordinal)
        .Select(question => new FilterOption(question.Kind, QuestionKinds.Get(question).Label));

    public static IEnumerable<FilterOption> ListStatuses() =>
        Enum.GetValues<QuestionStatus>().Select(status => CreateOption(status, count: null));

    public static FilterOption CreateOption(QuestionStatus status, int? count) =>
        new(SearchQuery.ToQueryValue(status), QuestionStatuses.GetLabel(status), count);

    private static IEnumerable<FilterOption> ListSubjectOptions(Subject subject, IEnumerable<Topic> topics) => topics
        .Select(topic => new FilterOption(topic.Slug, topic.Title))
        .Prepend(new FilterOption(subject.Slug, $"{subject.Title} (all)"))
        .Select(option => option with { Group = subject.Title });
}
