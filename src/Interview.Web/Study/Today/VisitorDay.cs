using Interview.Practice.Coaching;
using Interview.Web.Library.Bookmarks;
using Interview.Web.Shared.Controls;
using Interview.Web.Shared.Visitors;

namespace Interview.Web.Study.Today;

/// <summary>The current visitor's daily list, loaded at most once per request.</summary>
internal sealed class VisitorDay(
    CurrentLearner learner, DayReader days, DayCache cache, DayNavigator navigator, TimeProvider time) : ITodayList
{
    private Task<DaySummary>? _summary;
    private Task<DailyPlan?>? _day;
    private Task<DayVisits>? _visits;

    /// <summary>The cached summary of the visitor's remaining work for today.</summary>
    public Task<DaySummary> Summary => _summary ??= LoadSummary();

    /// <summary>The visitor's full daily plan, or null if they haven't saved anything.</summary>
    public Task<DailyPlan?> Day => _day ??= LoadDay();

    public async Task<IReadOnlySet<string>> ListDueQuestions() => (await Summary).DueQuestions;

    /// <summary>Finds today's visits if a page is the open one's step. That takes only the plan's log.</summary>
    public async Task<DayVisits?> FindVisits(string path)
    {
        _visits ??= LoadVisits();
        var visits = await _visits;
        return visits.Open is { } visit && DayItemUrls.GetPath(visit) == path ? visits : null;
    }

    public async Task<TodayStep?> FindStep(string path)
    {
        if (await FindVisits(path) is { Open: { } visit })
        {
            var isSecondTry = visit.Reason == VisitReason.SecondTry;
            return new TodayStep(IsDone: false) { IsInVisit = true, IsSecondTry = isSecondTry };
        }

        return (await Summary).FindByPath(path) is { } item ? new TodayStep(item.IsDone) : null;
    }

    public async Task<string> Open(string? key) => await Day is { } day ? await navigator.Open(day, key) : "/";

    public Task<Suggestion?> SuggestDesign() =>
        Suggest(day => day.NextDesign, Activity.ReadDesign, Activity.GuidedDesign, Activity.TimedDesign);

    public Task<Suggestion?> SuggestExercise() => Suggest(day => day.NextExercise, Activity.Code);

    private async Task<DaySummary> LoadSummary() => await cache.GetSummary(await learner.GetState(), () => Day);

    private async Task<DayVisits> LoadVisits() => await learner.GetState() is { Plan.IsStopped: false } state
        ? new PlanLog(state.Plan).ListVisits(TimeText.ToStudyDay(time.GetUtcNow(), state.Days))
        : DayVisits.None;

    private async Task<DailyPlan?> LoadDay() => await cache.GetDay(await learner.GetState());

    private async Task<Suggestion?> Suggest(Func<CoachedDay, string?> findNext, params Activity[] activities)
    {
        var day = await Day;
        if (day is { Plan: not null, Coached.IsEnded: false }
            && day.List.Left.FirstOrDefault(item => activities.Contains(item.Activity)) is { } listed)
        {
            var label = listed.Activity == Activity.ReadDesign ? "On today's plan, to read" : "On today's plan";
            return new Suggestion(listed.Subjects[0], label, listed.Key);
        }

        return findNext(day?.Coached ?? days.NewcomerDay) is { } slug ? new Suggestion(slug) : null;
    }
}
