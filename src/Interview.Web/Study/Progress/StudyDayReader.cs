using Interview.Data.Mocks;
using Interview.Data.Sessions;
using Interview.Playback.Formatting;
using Interview.Practice.Coaching;
using Interview.Questions;
using Interview.Web.Study.Today;

namespace Interview.Web.Study.Progress;

/// <summary>Loads what a learner did on each day, from their sessions, interviews, answers, and plan.</summary>
internal sealed class StudyDayReader(QuestionBank bank, QuizSessions sessions, ShortInterviews interviews)
{
    private const int DaysPerPage = 14;
    private const int SessionsPerQuery = 100;
    private const int MaxHighlights = 2;

    /// <summary>A study day starts and ends within this many days of its date in UTC.</summary>
    private const int TimeZoneMargin = 2;

    /// <summary>Loads the latest days with any work.</summary>
    /// <param name="before">If set, only earlier days are loaded.</param>
    public async Task<StudyDays> Load(DailyPlan day, DateOnly? before)
    {
        var factory = new StudyDayEntryFactory(bank, day);
        var end = before <= day.Date ? before.Value : DateOnly.MaxValue;
        var shortInterviews = await interviews.ListForUser(day.User);
        var scores = new DayResult(day, shortInterviews).Scores;
        List<StudyDayEntry> work =
        [
            .. factory.ListMocks(),
            .. factory.ListInterviews(shortInterviews),
            .. factory.ListActions(),
        ];
        var dates = work.Select(entry => entry.Date).Union(day.Learner.Answers.ByDay.Keys).Union(factory.ReadingDays)
            .Where(date => date < end)
            .OrderDescending()
            .ToList();
        var hasEarlier = dates.Count > DaysPerPage;
        var start = hasEarlier ? dates[DaysPerPage - 1] : DateOnly.MinValue;
        var runs = await ListSessions(day.User, start, end);
        var entries = runs.Where(run => run.Answered > 0).Select(factory.CreateForSession)
            .Concat(work)
            .Concat(factory.ListTopics(start, end))
            .ToLookup(entry => entry.Date);
        var days = dates.Union(entries.Select(group => group.Key))
            .Where(date => date >= start && date < end)
            .OrderDescending()
            .Select(date =>
                CreateDay(scores.GetValueOrDefault(date), date, [.. entries[date]], factory.CountGuides(date)));
        return new StudyDays([.. days], hasEarlier);
    }

    private static DayActivity CreateDay(DayScore? score, DateOnly date, List<StudyDayEntry> entries, int guideCount)
    {
        var highlights = entries.Select(entry => entry.Highlight).OfType<string>().TakeLast(MaxHighlights).ToList();
        if (guideCount > 0)
        {
            highlights.Add(Numbers.Pluralize(guideCount, "guide"));
        }

        return new DayActivity(date, FormatScore(score), string.Join(" · ", highlights), entries);
    }

    private static string FormatScore(DayScore? score) => score is null
        ? ""
        : $"{Numbers.FormatCount(score.Correct)} correct, {Numbers.FormatCount(score.Missed)} missed";

    /// <summary>Converts a date to a query bound. Years 1 and 9999 mean "unbounded", and return null.</summary>
    private static DateTimeOffset? ToLimit(DateOnly date, int marginDays)
    {
        if (date.Year is 1 or 9999)
        {
            return null;
        }

        return new DateTimeOffset(date.AddDays(marginDays), TimeOnly.MinValue, TimeSpan.Zero);
    }

    /// <summary>Lists the sessions around the given days, oldest first.</summary>
    private async Task<List<HistoryEntry>> ListSessions(Guid user, DateOnly start, DateOnly end)
    {
        var filter = new HistoryFilter(IsAscending: true)
        {
            StartedFrom = ToLimit(start, -TimeZoneMargin),
            StartedBefore = ToLimit(end, TimeZoneMargin),
        };
        var runs = new List<HistoryEntry>();
        for (var page = 1; ; page++)
        {
            var history = await sessions.GetHistory(user, filter, page, SessionsPerQuery);
            runs.AddRange(history.Entries);
            if (history.Entries.Count < SessionsPerQuery)
            {
                return runs;
            }
        }
    }
}
