using System.Collections.Immutable;

namespace Interview.Practice.Coaching;

/// <summary>Allocates a day's study time, based on the learner's state at the start of the day.</summary>
internal sealed class DayPlanner
{
    private const int SmallItem = 5;
    private const int EveningBefore = 45;
    private const int InterviewMinutes = 10;
    private const int MaxNewTopics = 12;

    /// <summary>Missed topics take the place of new ones, but a round still has to be covered in time.</summary>
    private const int MinNewTopics = 6;

    /// <summary>While the round has topics to start, only this many weak topics outside it are taught a day.</summary>
    private const int MaxWeakTopicsOutsideRound = 2;

    private readonly List<DayItem> _items = [];
    private readonly DateOnly _day;
    private readonly StudyProgress _progress;
    private readonly Countdown _countdown;
    private readonly int _left;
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
        _left = countdown.GetDaysLeft(day);
        _minutes = _left == 1 ? Math.Min(EveningBefore, progress.Goal.Minutes) : progress.Goal.Minutes;
        _unstarted = IsOver ? [] : [.. progress.Unstarted];
        _testMisses = [.. DueReviews.ListTestMisses(progress)];
        _due = new DueReviews(day, progress, countdown);
        _toTeach = [.. _testMisses.Union(ListWeakTopicsToTeach(), StringComparer.Ordinal)];
    }

    private double Free => Math.Round(_minutes - _items.Sum(item => item.Minutes), 6);

    private bool IsOver => _countdown.Interview is null && !_progress.Goal.Interviews.IsEmpty;

    private int TaughtAgainCount => _items.Find(item => item.Activity == Activity.CatchUp)?.Subjects.Length ?? 0;

    private bool HasRoundTopicsLeft => _unstarted is [{ IsInRound: true }, ..];

    /// <summary>Builds a day's list with nothing checked off. It's empty on days off and interview days.</summary>
    public static DayList Plan(DateOnly day, StudyProgress progress, Countdown countdown)
    {
        var isOff = countdown.Interview is null ? progress.Goal.IsOff(day) : countdown.Days.BinarySearch(day) < 0;
        return new DayList(day, isOff ? [] : [.. new DayPlanner(day, progress, countdown).PlanItems()]);
    }

    /// <summary>Returns the open gaps by kind and rank, and then the most asked first.</summary>
    public static IEnumerable<Gap> ListGaps(StudyProgress progress)
    {
        var asked = progress.Syllabus.Topics.Index()
            .ToDictionary(topic => topic.Item.Slug, topic => topic.Index, StringComparer.Ordinal);
        return progress.Gaps
            .OrderBy(gap => gap.Kind)
            .ThenBy(gap => gap.Rank)
            .ThenBy(gap => asked.GetValueOrDefault(gap.Subject, asked.Count))
            .ThenBy(gap => gap.Subject, StringComparer.Ordinal)
            .DistinctBy(gap => gap.Subject, StringComparer.Ordinal);
    }

    private IEnumerable<string> ListWeakTopicsToTeach()
    {
        var byIsInRound = _due.ListToTeach().ToLookup(topic => _progress.Syllabus.FindTopic(topic)!.IsInRound);
        var others = HasRoundTopicsLeft ? byIsInRound[false].Take(MaxWeakTopicsOutsideRound) : byIsInRound[false];
        return byIsInRound[true].Concat(others);
    }

    private IEnumerable<DayItem> SortItems() => _items
        .OrderByDescending(item => item.Activity == Activity.CatchUp && _testMisses.Count > 0)
        .ThenBy(item => item.Activity);

    private IEnumerable<DayItem> PlanItems()
    {
        if (IsOver)
        {
            AddFollowUps(reserved: 0);
            return SortItems();
        }

        _items.AddRange(_left == 1 ? [new DayItem(Activity.DayPage, [], SmallItem)] : []);
        _items.AddRange(DesignDays.Plan(_day, Free, _progress, _countdown, HasRoundTopicsLeft));
        var hasLargeItem = _items.Exists(item => item.Activity != Activity.ReadDesign);
        var interview = Free >= InterviewMinutes ? InterviewMinutes : 0;
        var essentialPerDay = Math.Ceiling(
            _unstarted.Count(topic => topic.Priority == TopicPriority.Essential) / (double)_left);
        var reserved = interview + (essentialPerDay * _progress.Pace.LessonMinutes);
        AddLookup(reserved);
        AddFollowUps(reserved);
        if (!hasLargeItem)
        {
            _items.AddRange(HasRoundTopicsLeft ? [] : CodingDays.Plan(_day, Free - reserved, _progress));
            _items.AddRange(Free - reserved >= SmallItem ? ListHandsOnItems().Take(1) : []);
        }

        AddLessons(Activity.NewTopics, ListNewTopics(), Free - interview);
        if (interview > 0 && PickInterviewTopic() is { } subject)
        {
            _items.Add(new DayItem(Activity.Interview, [subject], interview));
        }

        return SortItems();
    }

    /// <summary>Adds the round's next lookup. The first day is for the basics, and the last for reviews.</summary>
    private void AddLookup(double reserved)
    {
        var isFirstDay = !_progress.StudiedOn.Any(day => day < _day);

        // On a short day with a design, the few minutes that are left go to what was missed.
        var hasTime = Free - reserved >= SmallItem + (2 * _progress.Pace.LessonMinutes);
        if (isFirstDay || _left == 1 || !hasTime)
        {
            return;
        }

        var next = _progress.Syllabus.Lookups
            .FirstOrDefault(lookup => !_progress.HasDone(StudyActionKind.ReadLookup, lookup));
        if (next is not null)
        {
            _items.Add(new DayItem(Activity.Lookup, [next], SmallItem));
        }
    }

    /// <summary>Adds advice, missed topics, and reviews, and leaves the reserved minutes free.</summary>
    private void AddFollowUps(double reserved)
    {
        var minutes = Math.Min(Free - reserved, _minutes / (_left <= 2 ? 2.0 : 3));
        foreach (var gap in ListGaps(_progress).Take((int)(minutes / Gap.Minutes)))
        {
            minutes -= Gap.Minutes;
            _items.Add(new DayItem(Activity.StillOpen, [gap.Subject], Gap.Minutes)
            {
                Gap = gap,
                Lessons = gap.IsRead ? [new Lesson(gap.Subject, HasGuide: true, Question: null)] : [],
            });
        }

        AddLessons(Activity.CatchUp, _toTeach, Math.Max(minutes, GetMinTeachingMinutes(reserved)));
        var share = _left switch { 1 => 1.0, <= DueReviews.LastDays => 2, _ => 3 };
        AddLessons(Activity.Reviews, _due.ListToAsk(), Math.Min(Free - reserved, _minutes / share));
    }

    /// <summary>Missed topics get up to half of the day after a quiz, and once the round has no new topics.</summary>
    private double GetMinTeachingMinutes(double reserved)
    {
        var halfDay = Math.Min(_minutes / 2.0, Free - reserved);
        if (_testMisses.Count == 0)
        {
            return HasRoundTopicsLeft ? 0 : halfDay;
        }

        // Even a crowded day starts with one of a quiz's misses.
        var lessonMinutes = _progress.Pace.LessonMinutes;
        var wanted = HasRoundTopicsLeft ? Math.Min(_testMisses.Count * lessonMinutes, halfDay) : halfDay;
        return Math.Max(wanted, Math.Min(lessonMinutes, Free));
    }

    /// <summary>Adds as many of the subjects as fit, except those that are already on the list.</summary>
    private void AddLessons(Activity activity, IEnumerable<string> subjects, double minutes)
    {
        var hasGuides = activity != Activity.Reviews;
        var each = hasGuides ? _progress.Pace.LessonMinutes : _progress.Pace.QuestionMinutes;
        var listed = _items.SelectMany(item => item.Subjects);
        if (subjects.Except(listed, StringComparer.Ordinal).Take((int)(minutes / each)).ToList() is [_, ..] chosen)
        {
            _items.Add(new DayItem(activity, [.. chosen], chosen.Count * each)
            {
                Lessons = [.. chosen.Select(subject => Lesson.Draw(subject, hasGuides, _progress))],
            });
        }
    }

    /// <summary>The round's topics, with those of today's design early, and then others.</summary>
    private IEnumerable<string> ListNewTopics()
    {
        var needed = _progress.Syllabus.Designs
            .Where(design => _items.Exists(item => item.Subjects is [var slug] && slug == design.Slug))
            .SelectMany(design => design.Topics)
            .ToHashSet(StringComparer.Ordinal);
        var others = CountTopicsOutsideRound();
        return _unstarted.OrderBy(topic => (topic.Priority, !needed.Contains(topic.Slug)))
            .TakeWhile((topic, index) => topic.IsInRound || index < others)
            .Take(Math.Max(MinNewTopics, MaxNewTopics - TaughtAgainCount))
            .Select(topic => topic.Slug);
    }

    /// <summary>They're spread over all but the last two days, and wait while missed topics don't fit.</summary>
    private int CountTopicsOutsideRound()
    {
        if (_left <= 2 || TaughtAgainCount < _toTeach.Count)
        {
            return 0;
        }

        return _left == Countdown.NoDate ? MaxNewTopics : (int)Math.Ceiling(_unstarted.Count / (_left - 2.0));
    }

    /// <summary>New drills and scenarios on the topics of earlier days. They take turns in coming first.</summary>
    private IEnumerable<DayItem> ListHandsOnItems()
    {
        var started = _progress.Topics.Where(topic => _progress.HasStarted(topic.Slug));
        var drills = from topic in started
                     from drill in topic.Drills.Take(1)
                     where drill.Level <= _progress.Goal.Level + 1 && !_progress.SeenOn.ContainsKey(drill.Id)
                     select new DayItem(Activity.Drill, [drill.Id], SmallItem);
        var runs = from topic in started
                   where topic.Run is not null && !_progress.HasDone(StudyActionKind.Ran, topic.Run)
                   select new DayItem(Activity.Run, [topic.Run!], SmallItem);
        return _progress.StudiedOn.Count % 2 == 1 ? drills.Concat(runs) : runs.Concat(drills);
    }

    /// <summary>A missed interview returns every other day. Otherwise, it's the least recent familiar topic.</summary>
    private string? PickInterviewTopic()
    {
        var today = _items.SelectMany(item => item.Subjects).ToHashSet(StringComparer.Ordinal);
        var repeatsMisses = _progress.StudiedOn.Count % 2 == 0;
        var topics = from topic in _progress.Topics
                     let last = _progress.FindActionDate(StudyActionKind.Interviewed, topic.Slug)
                     where topic.HasInterview || last is not null
                     let isMissed = _progress.FindActionDate(StudyActionKind.MissedInterview, topic.Slug) >= last
                     let isFamiliar = _progress.HasStarted(topic.Slug) || today.Contains(topic.Slug)
                     orderby repeatsMisses && isMissed descending, isFamiliar descending,
                         topic.IsInRound descending, last
                     select topic.Slug;
        return topics.FirstOrDefault();
    }
}
