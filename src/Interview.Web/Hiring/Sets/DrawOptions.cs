using System.Collections.Immutable;
using Interview.Data.Teams.Sets;
using Interview.Mocks.Rounds;
using Interview.Questions;
using Interview.Web.Shared.Controls;

namespace Interview.Web.Hiring.Sets;

/// <summary>The filter options for a random draw of questions.</summary>
internal static class DrawOptions
{
    public static ImmutableArray<SelectOption> Levels { get; } =
        [.. Enumerable.Range(1, 5).Select(level => new SelectOption($"{level}", LevelLabels.GetLabel(level)))];

    public static ImmutableArray<SelectOption> Visibilities { get; } =
        [new("", "Avoid public answers"), new("any", "Public answers, too")];

    /// <summary>Describes which of a draw's matching questions candidates actually get.</summary>
    public static string DescribePool(DrawnPart draw, List<Question> matching)
    {
        var pool = draw.GetPool(matching, FrozenItem.IsAnswerPublic);
        var source = $"from {PluralText.Format(pool.Count, "question")}";
        var publicCount = pool.Count(FrozenItem.IsAnswerPublic);
        if (pool.Count < matching.Count)
        {
            return $"{source}, excluding {FormatPublicCount(matching.Count - pool.Count)}";
        }

        if (publicCount == 0)
        {
            return source;
        }

        if (publicCount == pool.Count || draw.TakesPublic)
        {
            return $"{source}, {FormatPublicCount(publicCount)}";
        }

        return $"{source}: everyone gets the {pool.Count - publicCount} without a public answer";

        static string FormatPublicCount(int count) =>
            PluralText.Format(count, "with a public answer", "with public answers");
    }

    /// <summary>Lists each module, followed by its topics.</summary>
    public static IEnumerable<SelectOption> ListTopics(QuestionBank bank) =>
        bank.Topics.GroupBy(topic => topic.Module).SelectMany(topics =>
        {
            var module = topics.Key;
            var wholeModule = new SelectOption(module.Slug, $"{module.Title} (all)", module.Title);
            return topics.Select(topic => new SelectOption(topic.Slug, topic.Title, module.Title)).Prepend(wholeModule);
        });

    public static ImmutableArray<SelectOption> ListKinds(QuestionBank bank) =>
        [
            new("", "Any kind but code"),
            .. DrawKindLabels.List(bank).Select(entry => new SelectOption(entry.Kind, entry.Name)),
        ];
}
