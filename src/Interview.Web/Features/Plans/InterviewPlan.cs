using System.Collections.Immutable;
using Interview.Data.Plans;
using Interview.Data.Preferences;
using Interview.Practice.Planning;
using Interview.Questions;
using Interview.Web.Components.Kit;
using Interview.Web.Features.Practice;

namespace Interview.Web.Features.Plans;

/// <summary>The plan for an interview on a certain date.</summary>
/// <remarks>
/// It is worked out anew each day from what is left to learn and the days that are left. So a missed day needs no
/// repair: the rest moves up, and what is asked least gives way.
/// </remarks>
internal sealed class InterviewPlan(QuestionBank bank, Syllabus syllabus)
{
    /// <summary>Stands in the place of a plan's slug.</summary>
    public const string Slug = "interview";

    public const string Address = "/plans/" + Slug;

    public const string Title = "Your interview plan";

    private const string RehearsalTitle = "Rehearsal";

    /// <summary>With fewer days, each is needed for something new.</summary>
    private const int DaysWithRehearsal = 4;

    private const int MostRuns = 2;
    private const int MinutesToRead = 3;
    private const int MinutesToAnswer = 2;
    private const int MinutesToRun = 5;
    private const int MinutesToRehearse = 45;

    private static readonly StudyDay Rehearsal = new(
        RehearsalTitle,
        MinutesToRehearse,
        [],
        [],
        [],
        RichText.OfMarkdown(
            "Hold a [mock interview](/mock) and speak out loud. Record yourself. Then listen for the numbers, the "
            + "trade-offs, and what happens when a node fails."));

    /// <summary>How far a learner is; null where there is no interview ahead, or nothing to learn for it.</summary>
    /// <param name="followed">What is kept of the plan.</param>
    /// <param name="settings">What the learner said of the interview.</param>
    /// <param name="zone">Where the learner is.</param>
    /// <param name="now">The time.</param>
    /// <param name="been">Where they were before; null where that is not known.</param>
    public PlanProgress? Progress(
        FollowedPlan followed, LearnerSettings settings, TimeZoneInfo zone, DateTimeOffset now,
        LearnerDays? been = null)
    {
        var today = Date(now);
        if (settings.InterviewOn is not { } interview || interview <= today
            || syllabus.For(settings.Level) is not { IsEmpty: false } all)
        {
            return null;
        }

        var lessons = all
            .Select(lesson => (Lesson: lesson, On: lesson.DoneAt(followed) is { } at ? Date(at) : (DateOnly?)null))
            .ToLookup(lesson => lesson.On < today ? lesson.On : null, lesson => lesson.Lesson);
        var past = lessons.Where(day => day.Key is not null).OrderBy(day => day.Key)
            .Select(day => (day.Key!.Value, day.ToArray()));
        var dates = Dates(followed, today, interview);
        var isRehearsed = dates.Length >= DaysWithRehearsal;
        var left = lessons[null].OrderByDescending(IsDone).ToList();
        var ahead = Distribute(left, isRehearsed ? dates[..^1] : dates, ADay(settings.Level), IsDone);
        var days = past.Concat(ahead).ToList().ConvertAll(day => (
            Date: day.Item1,
            Day: DayOf(day.Item2),
            IsDone: Array.TrueForAll(day.Item2, lesson => IsDone(lesson))));
        if (isRehearsed)
        {
            days.Add((dates[^1], Rehearsal, followed.Ticks.ContainsKey(PlanDay.TickOf(Rehearsal))));
        }

        var plan = new StudyPlan(Slug, Title, "", [], new RichText("", ""), [.. days.Select(day => day.Day)]);
        return new PlanProgress(plan, followed, today,
        [
            .. days.Select((day, index) => new PlanDay(
                index + 1, day.Day, WorkOf(day.Day, followed, settings.Level), day.Date, day.IsDone)),
        ]);

        bool IsDone(Lesson lesson) => lesson.DoneAt(followed) is not null;

        DateOnly Date(DateTimeOffset at) => (been ?? LearnerDays.Unknown).Of(at, zone);
    }

    /// <summary>A day with something to read ends with something to say aloud.</summary>
    private DayWork WorkOf(StudyDay day, FollowedPlan followed, InterviewLevel? level) => day.Read.IsEmpty
        ? DayWork.Of(day, bank, followed)
        : DayWork.Of(day, bank, followed) with
        {
            Do = SayAloud.Of(day, bank, followed, AskedLevels.Hardest(level)),
        };

    /// <summary>How many topics a day has: about 35, 45 or 60 minutes.</summary>
    private static int ADay(InterviewLevel? level) => level switch
    {
        InterviewLevel.Mid => 3,
        InterviewLevel.Staff => 5,
        _ => 4,
    };

    /// <summary>The dates to study on: days off, and weekdays not chosen, only where nothing else is left.</summary>
    private static ImmutableArray<DateOnly> Dates(FollowedPlan followed, DateOnly today, DateOnly interview)
    {
        var (free, off) = DaysOff.Of(followed, today, interview);
        var left = free.IsEmpty ? off : free;
        var chosen = left.RemoveAll(date =>
            !followed.Dates.Week.HasFlag((Weekdays)(1 << (((int)date.DayOfWeek + 6) % 7))));
        return chosen.IsEmpty ? left : chosen;
    }

    /// <summary>
    /// Gives each date an equal share of what fits, module by module in the order of teaching; what was done today
    /// belongs to today. Dates that are left over at the end make up for missed ones.
    /// </summary>
    private IEnumerable<(DateOnly Date, Lesson[] Lessons)> Distribute(
        List<Lesson> left, ImmutableArray<DateOnly> dates, int aDay, Func<Lesson, bool> isDone)
    {
        var fitting = left.Take(dates.Length * aDay).ToList();
        var share = Math.Max(1, (int)Math.Ceiling((double)fitting.Count / dates.Length));
        return InOrder(fitting)
            .OrderByDescending(isDone)
            .Chunk(share)
            .Zip(dates, (lessons, date) => (date, InOrder(lessons).ToArray()));
    }

    private IEnumerable<Lesson> InOrder(IEnumerable<Lesson> lessons) => lessons
        .OrderBy(lesson => syllabus.Modules.IndexOf(lesson.Topic.Module))
        .ThenBy(lesson => bank.Topics.IndexOf(lesson.Topic));

    private StudyDay DayOf(Lesson[] lessons)
    {
        var questions = lessons.SelectMany(lesson => lesson.Questions).ToList();
        var topics = lessons.Select(lesson => lesson.Topic.Slug).ToImmutableArray();
        var runs = bank.Scenarios
            .Where(scenario => topics.Contains(scenario.Topics[0], StringComparer.Ordinal))
            .Take(MostRuns)
            .Select(scenario => scenario.Slug)
            .ToImmutableArray();
        var modules = lessons
            .Select(lesson => Titles.Short(lesson.Topic.Module.Title)).Distinct(StringComparer.Ordinal).ToList();
        return new StudyDay(
            string.Join(", ", modules.Take(1).Concat(modules.Skip(1).Select(Titles.Within))),
            (lessons.Length * MinutesToRead) + (questions.Count * MinutesToAnswer) + (runs.Length * MinutesToRun)
                + SayAloud.Minutes,
            topics,
            [.. questions.Select(question => question.Id)],
            runs,
            Do: null);
    }
}
