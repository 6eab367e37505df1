using System.Collections.Immutable;
using Interview.Data.Hiring.Sets;
using Interview.Mocks.Sessions;
using Interview.Questions;
using Interview.Web.Shared.Controls;

namespace Interview.Web.Hiring.Sets;

/// <summary>The filter options for a random draw of questions.</summary>
internal static class DrawOptions
{
    public static ImmutableArray<SelectOption> Levels { get; } =
        [.. Enumerable.Range(1, 5).Select(level => new SelectOption($"{level}", LevelLabels.GetLabel(level)))];

    /// <summary>Lists the topics of a team's questions that the bank doesn't have.</summary>
    public static IEnumerable<string> ListTeamTopics(QuestionBank bank, IEnumerable<Question> own) => own
        .Select(TeamQuestionCatalog.GetTopicForTeam)
        .Where(topic => bank.FindTopic(topic) is null)
        .Distinct(StringComparer.OrdinalIgnoreCase)
        .Order(StringComparer.OrdinalIgnoreCase);

    /// <summary>Lists the team's own topics, and then the bank's.</summary>
    public static ImmutableArray<SelectOption> ListTopics(QuestionBank bank, IEnumerable<Question> own) =>
    [
        new("", "Any topic"),
        .. ListTeamTopics(bank, own).Select(topic => new SelectOption(topic, topic, "Ours")),
        .. ListTopics(bank),
    ];

    /// <summary>Lists each subject, followed by its topics.</summary>
    public static IEnumerable<SelectOption> ListTopics(QuestionBank bank) =>
        bank.Topics.GroupBy(topic => topic.Subject).SelectMany(topics =>
        {
            var subject = topics.Key;
            var wholeSubject = new SelectOption(subject.Slug, $"{subject.Title} (all)", subject.Title);
            return topics.Select(topic => new SelectOption(topic.Slug, topic.Title, subject.Title))
                .Prepend(wholeSubject);
        });

    public static ImmutableArray<SelectOption> ListKinds(QuestionBank bank) =>
        [
            new("", "Any kind but code"),
            .. DrawKindLabels.List(bank).Select(entry => new SelectOption(entry.Kind, entry.Name)),
        ];
}
