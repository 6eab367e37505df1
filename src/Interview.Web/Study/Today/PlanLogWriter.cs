using Interview.Data.Bookmarks;
using Interview.Data.Plans;
using Interview.Practice.Coaching;
using Interview.Practice.Planning;
using Interview.Questions;
using Interview.Web.Shared.Controls;

namespace Interview.Web.Study.Today;

/// <summary>Writes to a learner's plan. The first write starts the plan.</summary>
internal sealed class PlanLogWriter(FollowedPlans plans, SavedItemStore savedItems)
{
    /// <summary>Logs an activity. A topic's step also gets the mark that its page shows.</summary>
    public async Task RecordActivity(DailyPlan day, StudyActionKind kind, params IReadOnlyList<string> subjects)
    {
        await Write(day, [.. subjects.Select(subject => new ActionTaken(day.Date, kind, subject))]);
        var items = subjects.Select(subject => StepMarks.FindItem(kind, subject)).OfType<string>().ToList();
        if (items.Count > 0)
        {
            await savedItems.MarkRead(day.User, items);
        }
    }

    /// <summary>Records a topic's step outside a day. It counts for a plan, but doesn't start one.</summary>
    public async Task RecordStep(Guid user, DateOnly today, StudyActionKind kind, string topic)
    {
        await savedItems.MarkRead(user, [StepMarks.FindItem(kind, topic)!]);
        await plans.SetCompleted(user, PlanEventFormat.Write(new ActionTaken(today, kind, topic)), isDone: true);
    }

    /// <summary>Stores the visits that a step has changed or begun.</summary>
    public Task SaveVisits(DailyPlan day, DayVisits visits)
    {
        var date = day.Log.ListDates<TopicVisited>().Append(day.Date).Max();
        var entries = visits.All.Select((visit, index) => new TopicVisited(date, index, visit))
            .Skip(day.Coached.Visits.All.Length - 1)
            .ToList();
        return Write(day, entries, entry => entry is TopicVisited stored && stored.Index >= entries[0].Index);
    }

    /// <summary>Ends the day, or opens it again.</summary>
    public Task SetEnded(DailyPlan day, bool isEnded)
    {
        var ended = new ActionTaken(day.Date, StudyActionKind.Ended);
        return Write(day, isEnded ? [ended] : [], entry => entry == ended);
    }

    /// <summary>Once a learner has seen that their day is done, no new setting or answer may reopen it.</summary>
    public Task KeepFinished(DailyPlan? day) => day is { Plan: not null, IsDone: true, Coached.IsEnded: false }
        ? SetEnded(day, isEnded: true)
        : Task.CompletedTask;

    /// <summary>Takes back one kind of action on some topics.</summary>
    public Task Undo(DailyPlan day, StudyActionKind kind, params IReadOnlyList<string> topics) => Write(
        day,
        [],
        entry => entry is ActionTaken action
            && action.Kind == kind
            && topics.Contains(action.Subject, StringComparer.Ordinal));

    /// <summary>Fixes today's list, so that a later mock can't change it.</summary>
    public async Task StartDay(DailyPlan day)
    {
        if (day.History.StartedAt is null)
        {
            await Write(day, [new DayStarted(day.Date)]);
        }
    }

    /// <summary>Adds and removes plan log entries, and prunes those that applied only to earlier days.</summary>
    public async Task Write(DailyPlan day, IEnumerable<PlanEvent> added, Func<PlanEvent, bool>? isRemoved = null)
    {
        if (day.Plan is null)
        {
            await Follow(day.User, new StudyDates(day.Date, Weekdays.All), minutes: null, day.Log.Round);
        }

        await plans.UpdateLog(day.User, added, entry => isRemoved?.Invoke(entry) == true || IsExpired(entry));

        bool IsExpired(PlanEvent entry) => entry is TopicVisited
            ? entry.Date < day.Date
            : entry is DayStarted or DayItemStarted && entry.Date != day.Date;
    }

    /// <summary>Starts an interview plan, keeping an earlier plan's log, such as the designs read.</summary>
    public async Task Follow(Guid user, StudyDates dates, int? minutes, RoundKind round, StudyPlan? preset = null)
    {
        var timeZone = VisitorLocale.TimeZone ?? TimeZoneInfo.Utc;
        await plans.Follow(user, preset?.Slug ?? DayReader.Slug, dates, minutes, timeZone.Id);
        await plans.UpdateLog(user, [new RoundChosen(dates.First, round)], entry => entry is RoundChosen);
    }
}
