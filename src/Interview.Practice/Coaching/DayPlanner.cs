using System.Collections.Immutable;

namespace Interview.Practice.Coaching;

/// <summary>Allocates a day's study time, based on the learner's state at the start of the day.</summary>
internal sealed class DayPlanner
{
    private const int SmallItem = 5;
    private const int EveningBefore = 45;

    private readonly List<DayItem> _items = [];
    private readonly DateOnly _day;
    private readonly StudyProgress _standing;
    private readonly Countdown _countdown;
    private readonly int _left;
    private readonly int _minutes;
    private CoreWork _core = CoreWork.None;

    private DayPlanner(DateOnly day, StudyProgress standing, Countdown countdown)
    {
        (_day, _standing, _countdown, _left) = (day, standing, countdown, countdown.GetDaysLeft(day));
        _minutes = _left == 1 ? Math.Min(EveningBefore, standing.Goal.Minutes) : standing.Goal.Minutes;
    }

    private double Free => Math.Round(_minutes - _items.Sum(item => item.Minutes) - CoreMinutes, 6);

    private double CoreMinutes =>
        (_core.Missed.Length * Gap.Minutes) + (_core.Untried.Length * _standing.Pace.TopicMinutes);

    /// <summary>Builds a day's list with nothing checked off. It's empty on days off and interview days.</summary>
    public static DayList Plan(DateOnly day, StudyProgress standing, Countdown countdown)
    {
        var isOff = countdown.Interview is null ? standing.Goal.IsOff(day) : countdown.Days.BinarySearch(day) < 0;
        return new DayList(day, isOff ? [] : [.. new DayPlanner(day, standing, countdown).PlanItems()]);
    }

    /// <summary>Returns the open gaps by kind and rank, then confident misses, then most asked.</summary>
    public static IEnumerable<Gap> ListGaps(StudyProgress standing)
    {
        var asked = standing.Syllabus.Topics.Index()
            .ToDictionary(topic => topic.Item.Slug, topic => topic.Index, StringComparer.Ordinal);
        return standing.Gaps
            .OrderBy(gap => gap.Kind)
            .ThenBy(gap => gap.Rank)
            .ThenByDescending(gap => gap.Missed.Certainty == Certainty.High)
            .ThenBy(gap => asked.GetValueOrDefault(gap.Subject, asked.Count))
            .ThenBy(gap => gap.Subject, StringComparer.Ordinal)
            .DistinctBy(gap => gap.Subject, StringComparer.Ordinal);
    }

    private IEnumerable<DayItem> PlanItems()
    {
        var isOver = _countdown.Interview is null && !_standing.Goal.Interviews.IsEmpty;
        if (_left == 1)
        {
            _items.Add(new DayItem(Activity.DayPage, [], SmallItem));
        }

        if (!isOver)
        {
            var reviewMinutes = _standing.UncoveredCore.Any() ? GetMinutesToReserve() : 0;
            _core = CoreWork.Choose(_standing, _left, Free, reviewMinutes);
            _items.AddRange(_core.IsComplete ? DesignDays.Plan(_day, Free - reviewMinutes, _standing, _countdown) : []);
        }

        var large = _items.Find(item => item.Activity is not (Activity.ReadDesign or Activity.DayPage));
        AddGaps();
        AddReviews();
        if (!isOver)
        {
            _items.AddRange(
                large is null && _left > 1 && _core.IsComplete ? CodingDays.Plan(_day, Free, _standing) : []);
            AddTopics(large);
        }

        return _items.OrderByDescending(item => item.IsCore).ThenBy(item => item.Activity);
    }

    /// <summary>The time that the core leaves for reviews and advice. Exam misses get none of it.</summary>
    private double GetMinutesToReserve()
    {
        var reviews = DueReviews.ListForDay(_day, _standing, _countdown).Count(id => !_standing.Cards[id].IsFromExam);
        var advice = _standing.Gaps.Count(gap => gap.Kind != GapKind.Topic);
        return Math.Min(_minutes / 3, (reviews * _standing.Pace.ReviewMinutes) + (advice * Gap.Minutes));
    }

    private void AddTopics(DayItem? large)
    {
        var speaks = large is null && _left > 1 && Free >= SmallItem;

        // A miss with two days left can't be reviewed twice, so add topics only if the plan just began.
        var takesOthers = _left > 2 || (_left == 2 && !_standing.StudiedOn.Any(day => day >= _countdown.Start));
        var minutes = takesOthers ? Free - (speaks ? SmallItem : 0) : 0;
        var design = large?.Subjects.FirstOrDefault();
        var needed = _standing.Syllabus.Designs.FirstOrDefault(other => other.Slug == design)?.Topics ?? [];
        _items.AddRange(NewTopics.Plan(minutes, _left, _standing, needed, _core));
        if (speaks && PickSpeakingTopic() is { } topic)
        {
            _items.Add(new DayItem(Activity.Speaking, [topic], SmallItem));
        }
    }

    private void AddGaps()
    {
        var minutes = Math.Min(Free, _left <= 2 ? _minutes : _minutes / 3);
        var gaps = ListGaps(_standing).Except(_core.Missed)
            .Where(gap => _core.IsComplete || gap.Kind != GapKind.Topic)
            .Take((int)(minutes / Gap.Minutes))
            .ToList();
        _items.AddRange(gaps.Where(gap => gap.Kind != GapKind.Topic)
            .Select(gap => new DayItem(Activity.StillOpen, [gap.Subject], Gap.Minutes) { Gap = gap }));

        var topics = _core.Missed.AddRange(gaps.Where(gap => gap.Kind == GapKind.Topic));
        if (!topics.IsEmpty)
        {
            var subjects = ImmutableArray.CreateRange(topics, gap => gap.Subject);
            _items.Add(new DayItem(Activity.CatchUp, subjects, topics.Length * Gap.Minutes)
            {
                MissedTopics = topics,
                IsCore = !_core.Missed.IsEmpty,
            });
            _core = _core with { Missed = [] }; // Their minutes are the item's now.
        }
    }

    private void AddReviews()
    {
        var minutes = Math.Min(Free, _minutes / _left switch { 1 => 1, <= DueReviews.LastDays => 2, _ => 3 });
        var each = _standing.Pace.ReviewMinutes;
        if (DueReviews.ListForDay(_day, _standing, _countdown).Take((int)(minutes / each))
            .ToList() is { Count: > 0 } due)
        {
            _items.Add(new DayItem(Activity.Reviews, [.. due], due.Count * each));
        }
    }

    /// <summary>Picks the least recently spoken topic with a model answer, preferring today's topics.</summary>
    private string? PickSpeakingTopic()
    {
        var lessons = _items.Find(item => item.Activity == Activity.NewTopics)?.Lessons ?? [];
        return Pick(lessons.Select(lesson => lesson.Topic))
            ?? Pick(_standing.Syllabus.Topics.Where(topic => _standing.HasMet(topic.Slug)));

        string? Pick(IEnumerable<SyllabusTopic> topics) => topics.Where(topic => topic.HasModelAnswer)
            .OrderBy(topic => _standing.FindActionDate(StudyActionKind.Said, topic.Slug))
            .FirstOrDefault()?.Slug;
    }
}
