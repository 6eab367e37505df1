using System.Collections.Immutable;
using Interview.Practice.Coaching;
using Interview.Questions;

namespace Interview.Web.Study.Today;

/// <summary>
/// What every page shows of a learner's day: the review count and, on the day's pages, the frame.
/// </summary>
/// <param name="DueQuestions">The IDs of the questions that are still due for review today.</param>
/// <param name="Items">The items on today's plan, except those postponed to another day.</param>
internal sealed record DaySummary(ImmutableHashSet<string> DueQuestions, ImmutableArray<DaySummaryItem> Items)
{
    public static DaySummary Empty { get; } = new([], []);

    public int Reviews => DueQuestions.Count;

    /// <summary>Whether the learner follows the list as their plan.</summary>
    public bool HasPlan { get; init; }

    /// <summary>The topics that the learner has set aside with "I know this" or "Not in my interview".</summary>
    public ImmutableArray<StudyAction> SetAside { get; init; } = [];

    /// <summary>The slugs of the weak topics: the round's first, and in each group the weakest.</summary>
    public ImmutableArray<string> WeakTopics { get; init; } = [];

    /// <summary>The status of each topic that has an answer or a failed take, by slug.</summary>
    public IReadOnlyDictionary<string, TopicStatus> Topics { get; init; } =
        ImmutableDictionary<string, TopicStatus>.Empty;

    /// <summary>The round that the learner prepares for.</summary>
    public RoundKind Round { get; init; } = PlanLog.DefaultRound;

    /// <summary>Finds the item with a page at the path, preferring an unfinished one, or returns null.</summary>
    public DaySummaryItem? FindByPath(PathString path)
    {
        return Items.FirstOrDefault(item => !item.IsDone && HasPage(item)) ?? Items.FirstOrDefault(HasPage);

        bool HasPage(DaySummaryItem item) =>
            item.UrlPrefixes.Any(prefix => path.StartsWithSegments(prefix, StringComparison.Ordinal)) && IsStep(item);

        // A finished item's guides are ordinary pages again. Its last question still has to lead on.
        bool IsStep(DaySummaryItem item) =>
            item.Steps.IsEmpty || (item.FindStep(path.Value!) is { } step && (step.Guide is null || !item.IsDone));
    }

    /// <summary>Gets a page's one-based place among all of the day's steps.</summary>
    public int GetStepNumber(DaySummaryItem item, string path)
    {
        var earlierSteps = Items.TakeWhile(other => other != item).Sum(other => other.StepCount);
        return earlierSteps + item.Steps.TakeWhile(step => step.Path != path).Count() + 1;
    }
}

/// <summary>An item on today's plan.</summary>
/// <param name="Key">The item's identifier in forms.</param>
/// <param name="Title">What to do.</param>
/// <param name="Minutes">How long it takes.</param>
/// <param name="IsDone">Whether it's done.</param>
/// <param name="UrlPrefixes">The URL prefixes of the item's pages.</param>
/// <param name="Steps">Its mistakes, guides, and questions, in order.</param>
internal sealed record DaySummaryItem(
    string Key,
    string Title,
    int Minutes,
    bool IsDone,
    ImmutableArray<string> UrlPrefixes,
    ImmutableArray<DayStep> Steps)
{
    /// <summary>The kind of work, such as <c>Review</c>.</summary>
    public required string Label { get; init; }

    /// <summary>An exam, a mock, or any other item that's a single page counts as one step.</summary>
    public int StepCount => Math.Max(1, Steps.Length);

    public DayStep? FindStep(string path) => Steps.FirstOrDefault(step => step.Path == path);
}

/// <summary>A mistake, guide, or question of an item on today's plan.</summary>
internal sealed record DayStep(string Path, bool IsDone)
{
    /// <summary>The topic, if the step is its guide.</summary>
    public string? Guide { get; init; }

    public string Query { get; init; } = "";

    public string Url => Path + Query;
}
