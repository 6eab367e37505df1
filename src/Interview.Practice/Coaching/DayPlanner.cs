using System.Collections.Immutable;

namespace Interview.Practice.Coaching;

/// <summary>Divides a day's time between its items, based on the learner's state at the start of the day.</summary>
internal sealed class DayPlanner
{
    private const int SmallItemMinutes = 5;
    private const int LastDayMinutes = 45;

    /// <summary>The final days give more time to follow-ups.</summary>
    private const int FinalDays = 2;

    private readonly List<DayItem> _items;
    private readonly DateOnly _day;
    private readonly StudyProgress _progress;
    private readonly Countdown _countdown;
    private readonly int _daysLeft;
    private readonly int _minutes;
    private readonly FixedItems _fixedItems;

    /// <summary>Whether topics of the plan still wait for their first visit.</summary>
    private readonly bool _hasTopicsLeft;

    private DayPlanner(DateOnly day, StudyProgress progress, Countdown countdown)
    {
        _day = day;
        _progress = progress;
        _countdown = countdown;
        _daysLeft = countdown.GetDaysLeft(day);
        _hasTopicsLeft = progress.Unvisited.Any();
        _fixedItems = new FixedItems(progress, countdown);
        _items = _fixedItems.Plan(_daysLeft, _hasTopicsLeft);

        // The last day is short, unless that would cost the exam, the mock, or an essential topic.
        var isShort = IsLastDay && _items.Count == 0 && !progress.Unvisited.Any(topic => topic.IsEssential);
        _minutes = isShort ? Math.Min(LastDayMinutes, progress.Goal.Minutes) : progress.Goal.Minutes;
    }

    private double FreeMinutes => Math.Round(_minutes - _items.Sum(item => item.Minutes), digits: 6);

    private bool IsLastDay => _daysLeft == 1;

    private bool AreInterviewsOver => _countdown.Interview is null && !_progress.Goal.Interviews.IsEmpty;

    /// <summary>Builds a day's list with nothing checked off. It's empty on days off and interview days.</summary>
    public static DayList Plan(DateOnly day, StudyProgress progress, Countdown countdown)
    {
        if (IsDayOff(day, progress.Goal, countdown))
        {
            return new DayList(day, []);
        }

        var planner = new DayPlanner(day, progress, countdown);
        planner.AddItems();
        return new DayList(day, [.. planner._items.OrderBy(item => item.Activity)]);
    }

    /// <summary>Returns the open gaps by kind and rank, and then the most asked first.</summary>
    public static IEnumerable<StudyGap> ListGaps(StudyProgress progress)
    {
        var topicRanks = progress.Syllabus.Topics.Index()
            .ToDictionary(topic => topic.Item.Slug, topic => topic.Index, StringComparer.Ordinal);
        return progress.Gaps
            .OrderBy(gap => gap.Kind)
            .ThenBy(gap => gap.Rank)
            .ThenBy(gap => topicRanks.GetValueOrDefault(gap.Subject, topicRanks.Count))
            .ThenBy(gap => gap.Subject, StringComparer.Ordinal)
            .DistinctBy(gap => gap.Subject, StringComparer.Ordinal);
    }

    public static bool IsDayOff(DateOnly day, Goal goal, Countdown countdown)
    {
        if (countdown.Interview is null)
        {
            return goal.IsOff(day);
        }

        return countdown.Days.BinarySearch(day) < 0;
    }

    private void AddItems()
    {
        if (!AreInterviewsOver)
        {
            AddDayPageAndDesigns();
            var hasLargeItem = _items.Exists(item => item.Activity != Activity.ReadDesign);
            AddLookup();
            if (!hasLargeItem && !_hasTopicsLeft)
            {
                _items.AddRange(CodingDays.Plan(_day, FreeMinutes, _progress));
            }
        }

        var gapMinutes = Math.Min(FreeMinutes, _daysLeft <= FinalDays ? _minutes / 2.0 : _minutes / 3.0);
        _items.AddRange(ListGaps(_progress).Take((int)(gapMinutes / StudyGap.Minutes)).Select(DayItem.ForGap));
        if (FreeMinutes >= VisitPlanner.MinMinutes)
        {
            _items.Add(new DayItem(Activity.Topics, [], FreeMinutes));
        }
    }

    private void AddDayPageAndDesigns()
    {
        if (IsLastDay && FreeMinutes >= SmallItemMinutes)
        {
            _items.Add(new DayItem(Activity.DayPage, [], SmallItemMinutes));
        }

        if (_daysLeft > _fixedItems.ExamDay)
        {
            _items.AddRange(DesignDays.Plan(_day, FreeMinutes, _progress, _countdown, _hasTopicsLeft));
        }
    }

    /// <summary>Adds the next lookup, except on the first and last days, and when topics need the time.</summary>
    private void AddLookup()
    {
        var isFirstDay = !_progress.StudiedOn.Any(day => day < _day);
        var neededForTopics = _hasTopicsLeft ? Goal.ShortDay : DayVisits.SittingLength;
        if (isFirstDay || IsLastDay || FreeMinutes - SmallItemMinutes < neededForTopics)
        {
            return;
        }

        var next = _progress.Syllabus.Lookups
            .FirstOrDefault(lookup => !_progress.HasDone(StudyActionKind.ReadLookup, lookup));
        if (next is not null)
        {
            _items.Add(new DayItem(Activity.Lookup, [next], SmallItemMinutes));
        }
    }
}
