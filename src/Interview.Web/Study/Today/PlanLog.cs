using System.Globalization;
using Interview.Data.Plans;
using Interview.Practice.Coaching;
using Interview.Questions;

namespace Interview.Web.Study.Today;

/// <summary>What an interview plan stores besides answers.</summary>
internal sealed class PlanLog(FollowedPlan? plan)
{
    public const RoundKind DefaultRound = RoundKind.Distributed;

    private readonly List<(PlanEvent Event, DateTimeOffset At)> _entries =
    [
        .. from key in plan?.Ticks.Keys ?? []
           let entry = PlanEventFormat.Parse(key)
           where entry is not null
           select (entry, plan!.Ticks[key]),
    ];

    /// <summary>The coming round.</summary>
    public RoundKind Round => ListEvents<RoundChosen>().FirstOrDefault()?.Round ?? DefaultRound;

    /// <summary>Formats a date for log entries and forms.</summary>
    public static string FormatDate(DateOnly date) => date.ToString("O", CultureInfo.InvariantCulture);

    /// <summary>Parses a date from a log entry or form. Returns null for any other text.</summary>
    public static DateOnly? ParseDate(string? text) =>
        DateOnly.TryParseExact(text, "O", CultureInfo.InvariantCulture, DateTimeStyles.None, out var date)
            ? date
            : null;

    public IEnumerable<T> ListEvents<T>()
        where T : PlanEvent => _entries.Select(entry => entry.Event).OfType<T>();

    public IEnumerable<DateOnly> ListDates<T>()
        where T : PlanEvent => ListEvents<T>().Select(entry => entry.Date);

    public IEnumerable<StudyAction> ListActivities() =>
        from entry in _entries
        let action = entry.Event as ActionTaken
        where action is not null
        orderby action.Kind
        select new StudyAction(action.Date, action.Kind, action.Subject) { At = entry.At };

    public DateTimeOffset? FindStart(DateOnly day) =>
        plan is not null && plan.Ticks.TryGetValue(PlanEventFormat.Write(new DayStarted(day)), out var at) ? at : null;

    public DayVisits ListVisits(DateOnly day) => new([.. ListVisitEntries(day).Select(entry => entry.Visited.Visit)]);

    /// <summary>Finds when the open visit's step began, or returns null if no visit is open.</summary>
    public DateTimeOffset? FindStepStart(DateOnly day) =>
        ListVisitEntries(day).LastOrDefault() is ({ Visit.Step: not null }, var at) ? at : null;

    /// <summary>Gets the URL of the session in which a day's item was last started, or null.</summary>
    public string? FindSessionUrl(DateOnly day, DayItem item) => ListEvents<DayItemStarted>()
        .FirstOrDefault(entry => entry.Date == day && entry.ItemKey == item.Key)?.SessionUrl;

    /// <summary>The log has one day's visits. After travel west, that day can be later than today.</summary>
    private IEnumerable<(TopicVisited Visited, DateTimeOffset At)> ListVisitEntries(DateOnly day) =>
        from entry in _entries
        let visited = entry.Event as TopicVisited
        where visited?.Date >= day
        orderby visited.Index
        select (visited, entry.At);
}
