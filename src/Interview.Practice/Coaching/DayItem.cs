using System.Collections.Immutable;

namespace Interview.Practice.Coaching;

/// <summary>One line of a day's list.</summary>
/// <param name="Activity">What to do.</param>
/// <param name="Subjects">
/// The lookup, design, stage, or exercise to work on. For the topics of a day ahead, it's the expected first visits.
/// </param>
/// <param name="Minutes">How long it takes.</param>
public sealed record DayItem(Activity Activity, ImmutableArray<string> Subjects, double Minutes)
{
    /// <summary>A key that's unique within the day and contains no spaces.</summary>
    public string Key => Gap is null ? $"{Activity}" : $"{Activity}:{Gap.Subject}";

    /// <summary>The knowledge gap that this item closes, if any.</summary>
    public StudyGap? Gap { get; init; }

    /// <summary>How much of it is done, from 0 to 1. A missed answer is work done, too.</summary>
    public double Progress { get; init; }

    public bool IsDone => Progress >= 1;

    /// <summary>The action that completes it, or null if answers do.</summary>
    public StudyActionKind? Action => Activity switch
    {
        Activity.StillOpen => Gap!.IsRead ? StudyActionKind.Read : StudyActionKind.Said,
        Activity.Lookup => StudyActionKind.ReadLookup,
        Activity.Code => StudyActionKind.Coded,
        Activity.ReadDesign => StudyActionKind.ReadDesign,
        Activity.GuidedDesign => StudyActionKind.Guided,
        Activity.TimedDesign => StudyActionKind.Timed,
        Activity.DayPage => StudyActionKind.DayPage,
        _ => null,
    };

    internal static DayItem ForGap(StudyGap gap) =>
        new(Activity.StillOpen, [gap.Subject], StudyGap.Minutes) { Gap = gap };
}

/// <summary>The kinds of item in a daily list, in display order.</summary>
public enum Activity
{
    /// <summary>A timed design. It comes first, while the learner is fresh.</summary>
    TimedDesign,
    StillOpen,

    /// <summary>The visits to topics, which get all the time that the other items leave.</summary>
    Topics,
    Lookup,
    Code,
    ReadDesign,
    GuidedDesign,
    Exam,
    DayPage,
}

/// <summary>The study list for one day.</summary>
/// <param name="Items">What to do, in order; empty on a day off.</param>
public sealed record DayList(DateOnly Day, ImmutableArray<DayItem> Items)
{
    public double Minutes => Math.Round(Items.Sum(item => item.Minutes), digits: 6);

    /// <summary>How long the unfinished parts take.</summary>
    public double MinutesLeft => Left.Sum(item => item.Minutes * (1 - item.Progress));

    /// <summary>What is left to do, in order.</summary>
    public IEnumerable<DayItem> Left => Items.Where(item => !item.IsDone);

    /// <summary>The item with an activity that a day has only once, or null.</summary>
    public DayItem? this[Activity activity] => Items.FirstOrDefault(item => item.Activity == activity);

    /// <summary>Replaces the item for topics, or removes it.</summary>
    internal DayList WithTopics(DayItem? topics) => this with
    {
        Items = [.. Items.Select(item => item.Activity == Activity.Topics ? topics : item).OfType<DayItem>()],
    };
}
