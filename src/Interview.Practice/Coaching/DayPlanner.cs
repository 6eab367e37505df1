using System.Collections.Immutable;

namespace Interview.Practice.Coaching;

/// <summary>Allocates a day's study time, based on the learner's state at the start of the day.</summary>
internal sealed class DayPlanner
{
    private const int SmallItemMinutes = 5;
    private const int MaxMinutesOnLastDay = 45;
    private const int InterviewMinutes = 10;
    private const int MaxNewTopics = 12;

    /// <summary>Missed topics take the place of new ones, but a round still has to be covered in time.</summary>
    private const int MinNewTopics = 6;

    /// <summary>While the round has topics to start, only this many weak topics outside it are taught a day.</summary>
    private const int MaxWeakTopicsOutsideRound = 2;

    /// <summary>The final days give more time to follow-ups, and start no topics outside the round.</summary>
    private const int FinalDays = 2;

    private readonly List<DayItem> _items = [];
    private readonly DateOnly _day;
    private readonly StudyProgress _progress;
    private readonly Countdown _countdown;
    private readonly int _daysLeft;
    private readonly int _minutes;
    private readonly List<SyllabusTopic> _unstarted;
    private readonly List<string> _testMisses;
    private readonly DueReviews _due;
    private readonly List<string> _toTeach;

    private DayPlanner(DateOnly day, StudyProgress progress, Countdown countdown)
    {
        _day = day;
        _progress = progress;
        _countdown = countdown;
        _daysLeft = countdown.GetDaysLeft(day);
        _minutes = IsLastDay ? Math.Min(MaxMinutesOnLastDay, progress.Goal.Minutes) : progress.Goal.Minutes;
        _unstarted = AreInterviewsOver ? [] : [.. progress.Unstarted];
        _testMisses = [.. DueReviews.ListTestMisses(progress)];
        _due = new DueReviews(day, progress, countdown);
        _toTeach = [.. _testMisses.Union(ListWeakTopicsToTeach(), StringComparer.Ordinal)];
    }

    private double FreeMinutes => Math.Round(_minutes - _items.Sum(item => item.Minutes), digits: 6);

    private bool IsLastDay => _daysLeft == 1;

    private bool AreInterviewsOver => _countdown.Interview is null && !_progress.Goal.Interviews.IsEmpty;

    private int CatchUpCount => _items.Find(item => item.Activity == Activity.CatchUp)?.Subjects.Length ?? 0;

    /// <summary>The round's topics come first, so the first unstarted topic decides.</summary>
    private bool HasRoundTopicsLeft => _unstarted.Count > 0 && _unstarted[0].IsInRound;

    /// <summary>Builds a day's list with nothing checked off. It's empty on days off and interview days.</summary>
    public static DayList Plan(DateOnly day, StudyProgress progress, Countdown countdown)
    {
        if (IsDayOff(day, progress.Goal, countdown))
        {
            return new DayList(day, []);
        }

        var planner = new DayPlanner(day, progress, countdown);
        planner.AddItems();
        return new DayList(day, [.. planner.SortItems()]);
    }

    /// <summary>Returns the open gaps by kind and rank, and then the most asked first.</summary>
    public static IEnumerable<Gap> ListGaps(StudyProgress progress)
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

    private static bool IsDayOff(DateOnly day, Goal goal, Countdown countdown)
    {
        if (countdown.Interview is null)
        {
            return goal.IsOff(day);
        }

        return countdown.Days.BinarySearch(day) < 0;
    }

    private IEnumerable<string> ListWeakTopicsToTeach()
    {
        var topics = _due.ListToTeach().ToList();
        var inRound = topics.Where(_progress.Syllabus.IsInRound);
        var outsideRound = topics.Where(topic => !_progress.Syllabus.IsInRound(topic));
        if (HasRoundTopicsLeft)
        {
            outsideRound = outsideRound.Take(MaxWeakTopicsOutsideRound);
        }

        return inRound.Concat(outsideRound);
    }

    private IEnumerable<DayItem> SortItems() => _items
        .OrderByDescending(IsCatchUpAfterTest)
        .ThenBy(item => item.Activity);

    private bool IsCatchUpAfterTest(DayItem item) => item.Activity == Activity.CatchUp && _testMisses.Count > 0;

    private void AddItems()
    {
        if (AreInterviewsOver)
        {
            AddFollowUps(reserved: 0);
            return;
        }

        if (IsLastDay)
        {
            _items.Add(new DayItem(Activity.DayPage, [], SmallItemMinutes));
        }

        _items.AddRange(DesignDays.Plan(_day, FreeMinutes, _progress, _countdown, HasRoundTopicsLeft));
        var hasLargeItem = _items.Exists(item => item.Activity != Activity.ReadDesign);

        // The interview and the essential new topics are added last, so their time is set aside now.
        var interviewMinutes = FreeMinutes >= InterviewMinutes ? InterviewMinutes : 0;
        var reserved = interviewMinutes + GetEssentialTopicMinutes();
        AddLookup(reserved);
        AddFollowUps(reserved);
        if (!hasLargeItem)
        {
            AddHandsOnItems(reserved);
        }

        AddLessons(Activity.NewTopics, ListNewTopics(), FreeMinutes - interviewMinutes);
        if (interviewMinutes > 0 && PickInterviewTopic() is { } topic)
        {
            _items.Add(new DayItem(Activity.Interview, [topic], interviewMinutes));
        }
    }

    /// <summary>Returns the minutes a day that it takes to start every essential topic before the interview.</summary>
    private double GetEssentialTopicMinutes()
    {
        var essentialCount = _unstarted.Count(topic => topic.Priority == TopicPriority.Essential);
        var topicsPerDay = Math.Ceiling(essentialCount / (double)_daysLeft);
        return topicsPerDay * _progress.Pace.LessonMinutes;
    }

    /// <summary>Adds a coding exercise once the round's topics are started, and then a drill or a scenario.</summary>
    private void AddHandsOnItems(double reserved)
    {
        if (!HasRoundTopicsLeft)
        {
            _items.AddRange(CodingDays.Plan(_day, FreeMinutes - reserved, _progress));
        }

        if (FreeMinutes - reserved >= SmallItemMinutes)
        {
            _items.AddRange(ListDrillsAndRuns().Take(1));
        }
    }

    /// <summary>Adds the round's next lookup. The first day is for the basics, and the last for reviews.</summary>
    private void AddLookup(double reserved)
    {
        var isFirstDay = !_progress.StudiedOn.Any(day => day < _day);

        // On a short day with a design, the few minutes that are left go to what was missed.
        var hasTime = FreeMinutes - reserved >= SmallItemMinutes + (2 * _progress.Pace.LessonMinutes);
        if (isFirstDay || IsLastDay || !hasTime)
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

    /// <summary>Adds advice, missed topics, and reviews, and leaves the reserved minutes free.</summary>
    private void AddFollowUps(double reserved)
    {
        var maxMinutes = _daysLeft <= FinalDays ? _minutes / 2.0 : _minutes / 3.0;
        var minutes = Math.Min(FreeMinutes - reserved, maxMinutes);
        var maxGaps = (int)(minutes / Gap.Minutes);
        foreach (var gap in ListGaps(_progress).Take(maxGaps))
        {
            minutes -= Gap.Minutes;
            _items.Add(new DayItem(Activity.StillOpen, [gap.Subject], Gap.Minutes)
            {
                Gap = gap,
                Lessons = gap.IsRead ? [new Lesson(gap.Subject, HasGuide: true, Question: null)] : [],
            });
        }

        AddLessons(Activity.CatchUp, _toTeach, Math.Max(minutes, GetMinTeachingMinutes(reserved)));
        AddLessons(Activity.Reviews, _due.ListToAsk(), Math.Min(FreeMinutes - reserved, GetMaxReviewMinutes()));
    }

    /// <summary>Reviews get more of the day as the interview nears.</summary>
    private double GetMaxReviewMinutes() => _daysLeft switch
    {
        1 => _minutes,
        <= DueReviews.LastDays => _minutes / 2.0,
        _ => _minutes / 3.0,
    };

    /// <summary>Missed topics get up to half of the day after a quiz, and once the round has no new topics.</summary>
    private double GetMinTeachingMinutes(double reserved)
    {
        var halfDay = Math.Min(_minutes / 2.0, FreeMinutes - reserved);
        if (_testMisses.Count == 0)
        {
            return HasRoundTopicsLeft ? 0 : halfDay;
        }

        // Even a crowded day starts with one of a quiz's misses.
        var lessonMinutes = _progress.Pace.LessonMinutes;
        var wanted = HasRoundTopicsLeft ? Math.Min(_testMisses.Count * lessonMinutes, halfDay) : halfDay;
        return Math.Max(wanted, Math.Min(lessonMinutes, FreeMinutes));
    }

    /// <summary>Adds as many of the subjects as fit, except those that are already on the list.</summary>
    private void AddLessons(Activity activity, IEnumerable<string> subjects, double minutes)
    {
        var hasGuides = activity != Activity.Reviews;
        var minutesEach = hasGuides ? _progress.Pace.LessonMinutes : _progress.Pace.QuestionMinutes;
        var maxCount = (int)(minutes / minutesEach);
        var listed = _items.SelectMany(item => item.Subjects);
        var chosen = subjects.Except(listed, StringComparer.Ordinal).Take(maxCount).ToList();
        if (chosen.Count == 0)
        {
            return;
        }

        _items.Add(new DayItem(activity, [.. chosen], chosen.Count * minutesEach)
        {
            Lessons = [.. chosen.Select(subject => Lesson.Draw(subject, hasGuides, _progress))],
        });
    }

    /// <summary>The round's topics, with those of today's design early, and then others.</summary>
    private IEnumerable<string> ListNewTopics()
    {
        var designTopics = _progress.Syllabus.Designs
            .Where(IsOnList)
            .SelectMany(design => design.Topics)
            .ToHashSet(StringComparer.Ordinal);
        var outsideRoundLimit = CountTopicsOutsideRound();
        var maxCount = Math.Max(MinNewTopics, MaxNewTopics - CatchUpCount);
        return _unstarted
            .OrderBy(topic => topic.Priority)
            .ThenByDescending(topic => designTopics.Contains(topic.Slug))
            .TakeWhile((topic, index) => topic.IsInRound || index < outsideRoundLimit)
            .Take(maxCount)
            .Select(topic => topic.Slug);
    }

    private bool IsOnList(Design design) =>
        _items.Exists(item => item.Subjects.Length == 1 && item.Subjects[0] == design.Slug);

    /// <summary>
    /// Returns today's limit for topics outside the round. They're spread over all but the final days, and wait while
    /// missed topics don't fit.
    /// </summary>
    private int CountTopicsOutsideRound()
    {
        if (_daysLeft <= FinalDays || CatchUpCount < _toTeach.Count)
        {
            return 0;
        }

        if (_daysLeft == Countdown.NoDate)
        {
            return MaxNewTopics;
        }

        double daysForNewTopics = _daysLeft - FinalDays;
        return (int)Math.Ceiling(_unstarted.Count / daysForNewTopics);
    }

    /// <summary>New drills and scenarios on the topics of earlier days. They take turns in coming first.</summary>
    private IEnumerable<DayItem> ListDrillsAndRuns()
    {
        var started = _progress.Topics.Where(topic => _progress.HasStarted(topic.Slug));
        var drills = from topic in started
                     from drill in topic.Drills.Take(1)
                     where drill.Level <= _progress.Goal.Level + 1 && !_progress.SeenOn.ContainsKey(drill.Id)
                     select new DayItem(Activity.Drill, [drill.Id], SmallItemMinutes);
        var runs = from topic in started
                   where topic.Run is not null && !_progress.HasDone(StudyActionKind.Ran, topic.Run)
                   select new DayItem(Activity.Run, [topic.Run!], SmallItemMinutes);
        var drillsComeFirst = int.IsOddInteger(_progress.StudiedOn.Count);
        return drillsComeFirst ? drills.Concat(runs) : runs.Concat(drills);
    }

    /// <summary>Picks a missed interview's topic every other day, or else the least recent familiar topic.</summary>
    private string? PickInterviewTopic()
    {
        var todaysSubjects = _items.SelectMany(item => item.Subjects).ToHashSet(StringComparer.Ordinal);
        var repeatsMisses = int.IsEvenInteger(_progress.StudiedOn.Count);
        var topics =
            from topic in _progress.Topics
            let interviewedOn = _progress.FindActionDate(StudyActionKind.Interviewed, topic.Slug)
            where topic.HasInterview || interviewedOn is not null
            let missedOn = _progress.FindActionDate(StudyActionKind.MissedInterview, topic.Slug)
            let isMissToRepeat = repeatsMisses && missedOn >= interviewedOn
            let isFamiliar = _progress.HasStarted(topic.Slug) || todaysSubjects.Contains(topic.Slug)
            orderby isMissToRepeat descending, isFamiliar descending, topic.IsInRound descending, interviewedOn
            select topic.Slug;
        return topics.FirstOrDefault();
    }
}
