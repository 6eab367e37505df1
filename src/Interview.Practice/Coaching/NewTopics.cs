using System.Collections.Immutable;

namespace Interview.Practice.Coaching;

/// <summary>Chooses a day's share of the most asked new topics that fit before the interview.</summary>
internal static class NewTopics
{
    public const int MaxPerDay = 15;

    private const int QuestionsEach = 3;
    private const int MinutesToRun = 5;

    /// <summary>A later day is expected to spend a quarter of its time on reviews.</summary>
    private const double ShareForNew = 0.75;

    /// <summary>Creates the items for new topics: a pretest, reading for misses, and an optional simulation.</summary>
    /// <param name="minutes">The minutes left in the day.</param>
    /// <param name="left">How many days are left.</param>
    /// <param name="needed">The topics of the day's design, which go first.</param>
    /// <param name="core">The day's core topics, which have their minutes already, and go before all others.</param>
    public static IEnumerable<DayItem> Plan(
        double minutes, int left, StudyProgress standing, ImmutableArray<string> needed, CoreWork core)
    {
        var topics = ChooseAfterCore(minutes - MinutesToRun);
        var run = minutes < MinutesToRun ? null : topics.Select(topic => topic.Run)
            .FirstOrDefault(slug => slug is not null && standing.FindActionDate(StudyActionKind.Ran, slug) is null);
        topics = run is null ? ChooseAfterCore(minutes) : topics;
        if (topics.IsEmpty)
        {
            yield break;
        }

        var pace = standing.Pace;
        var slugs = ImmutableArray.CreateRange(topics, topic => topic.Slug);
        var item = new DayItem(Activity.NewTopics, slugs, topics.Length * pace.QuestionMinutes)
        {
            Lessons = ImmutableArray.CreateRange(topics, topic => CreateLesson(topic, standing)),
            IsCore = !core.Untried.IsEmpty,
        };
        yield return item;
        yield return item with
        {
            Activity = Activity.Reading,
            Minutes = topics.Length * (pace.TopicMinutes - pace.QuestionMinutes),
            MaxMisses = (int)Math.Ceiling(topics.Length * pace.TopicsMissed),
        };
        if (run is not null)
        {
            yield return new DayItem(Activity.Run, [run], MinutesToRun);
        }

        ImmutableArray<SyllabusTopic> ChooseAfterCore(double free) => core.IsComplete
            ? [.. core.Untried, .. Choose(free, left, standing, needed).Take(MaxPerDay - core.Untried.Length)]
            : core.Untried;
    }

    /// <summary>The topics that are still to be learned, the most asked first.</summary>
    public static IEnumerable<SyllabusTopic> ListUnstarted(
        StudyProgress standing) => standing.Syllabus.Topics.Where(topic =>
        !standing.HasMet(topic.Slug) && topic.Questions.Any(question =>
            question.Level <= standing.Goal.Level + 1 && !standing.Cards.ContainsKey(question.Id)));

    public static Lesson CreateLesson(SyllabusTopic topic, StudyProgress standing)
    {
        var questions = topic.QuestionsFor(standing.Goal.Level).ToList();
        var unseen = questions.Where(id => !standing.Cards.ContainsKey(id)).Take(QuestionsEach);
        return new Lesson(topic, [.. unseen.DefaultIfEmpty(questions[0])]);
    }

    private static ImmutableArray<SyllabusTopic> Choose(
        double minutes, int left, StudyProgress standing, ImmutableArray<string> needed)
    {
        var each = standing.Pace.TopicMinutes;
        var unmet = ListUnstarted(standing).Where(topic => !topic.IsCore).ToList();
        var (fitting, count) = (unmet.Count, Math.Min(MaxPerDay, (int)(minutes / each)));
        if (left != Countdown.NoDate && count > 0)
        {
            var inAll = minutes + Enumerable.Range(3, Math.Max(0, left - 3)).Sum(later => Math.Clamp(
                (ShareForNew * standing.Goal.Minutes) - DesignDays.MinutesOn(later, standing.Goal),
                0,
                MaxPerDay * each));
            fitting = Math.Min(unmet.Count, (int)(inAll / each));
            count = Math.Min(count, (int)Math.Ceiling(unmet.Count * minutes / inAll));
        }

        var inOrder = unmet.Take(fitting)
            .OrderBy(topic => topic.Group)
            .ThenByDescending(topic => standing.MissedBeforePlan(topic.Slug))
            .ThenBy(topic => topic.Place);
        var first = unmet.Where(topic => needed.Contains(topic.Slug, StringComparer.Ordinal));
        return [.. first.Union(inOrder).Take(count)];
    }
}
