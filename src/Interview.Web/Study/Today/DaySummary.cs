using System.Collections.Immutable;
using Interview.Practice.Coaching;
using Interview.Practice.Estimates;
using Interview.Questions;

namespace Interview.Web.Study.Today;

/// <summary>What pages other than Today show of a learner's day.</summary>
/// <param name="DueQuestions">The ID of one question for each topic that comes back today.</param>
/// <param name="Items">The items on today's plan. It's empty without a plan, and once the day has ended.</param>
internal sealed record DaySummary(ImmutableHashSet<string> DueQuestions, ImmutableArray<DaySummaryItem> Items)
{
    public static DaySummary Empty { get; } = new([], []);

    /// <summary>Whether the learner follows the list as their plan.</summary>
    public bool HasPlan { get; init; }

    /// <summary>The topics that the learner has set aside with "I know this" or "Not in my interview".</summary>
    public ImmutableArray<StudyAction> SetAside { get; init; } = [];

    /// <summary>The status of each topic that isn't new, by slug.</summary>
    public IReadOnlyDictionary<string, TopicStatus> Topics { get; init; } =
        ImmutableDictionary<string, TopicStatus>.Empty;

    /// <summary>The round that the learner prepares for.</summary>
    public RoundKind Round { get; init; } = PlanLog.DefaultRound;

    /// <summary>Finds the item with a page at the path, preferring an unfinished one, or returns null.</summary>
    public DaySummaryItem? FindByPath(PathString path) =>
        Items.Where(item => item.HasPage(path)).MinBy(item => item.IsDone);
}

/// <summary>An item on today's plan.</summary>
/// <param name="Key">The item's identifier in forms.</param>
/// <param name="Title">What to do.</param>
/// <param name="UrlPrefixes">The URL prefixes of the item's pages. The topics have none: see the open visit.</param>
internal sealed record DaySummaryItem(string Key, string Title, bool IsDone, ImmutableArray<string> UrlPrefixes)
{
    public bool HasPage(PathString path) =>
        UrlPrefixes.Any(prefix => path.StartsWithSegments(prefix, StringComparison.Ordinal));
}

/// <summary>A learner's standing in one topic, with the answers behind it.</summary>
internal sealed record TopicStatus(TopicStanding Standing, TopicAnswers Answers);
