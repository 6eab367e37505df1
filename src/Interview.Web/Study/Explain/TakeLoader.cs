using Interview.Data.Explain;
using Interview.Mocks.Explain;
using Interview.Practice.Coaching;
using Interview.Questions.Situations;
using Interview.Web.Study.Today;
using Interview.Web.Study.Topics;

namespace Interview.Web.Study.Explain;

/// <summary>Finds the take that a page of Explain is about.</summary>
internal sealed class TakeLoader(TopicCatalog catalog, Takes takes)
{
    /// <summary>
    /// Loads a given take, or else the one that's under way, or else creates the next one without storing it. Returns
    /// null if there's no such take, or if the topic has no situations.
    /// </summary>
    /// <param name="day">Null for a visitor who has saved nothing.</param>
    /// <param name="version">The version of the screen that was sent, which names a take that had no ID yet.</param>
    public async Task<Take?> Load(string topic, DailyPlan? day, Guid? id, string version = "")
    {
        var past = (day?.Takes ?? []).Where(take => take.Topic == topic).ToList();
        id ??= past.FindLast(take =>
            version.StartsWith(Take.GetVersionPrefix(take.Number, take.Situation), StringComparison.Ordinal))?.Id;
        if (id is { } stored)
        {
            return past.Exists(take => take.Id == stored) ? await takes.Find(day!.User, stored) : null;
        }

        var scripts = catalog.Find(topic)?.Situations ?? [];
        var planned = FindPlanned(topic, scripts, day);
        if (past.LastOrDefault() is { Held: not null } latest
            && latest.Day >= day!.Date
            && await takes.Find(day.User, latest.Id) is { } todays
            && (planned is null ? todays.Phase == TakePhase.Pushback : planned.Id == latest.Situation))
        {
            return todays;
        }

        return (planned ?? scripts.MinBy(GetSeenOn)) is { } next
            ? new Take(topic, next, Counts: GetSeenOn(next) == default) { Number = past.Count }
            : null;

        DateOnly GetSeenOn(TakeScript script) =>
            day?.Coached.Progress.SeenOn.GetValueOrDefault(DecisionAnswers.GetId(topic, script.Id)) ?? default;
    }

    /// <summary>Finds the situation that the day's open visit asks, if it's on this topic.</summary>
    private static TakeScript? FindPlanned(string topic, IReadOnlyList<TakeScript> scripts, DailyPlan? day) =>
        day?.Coached.Visits.Open is { Step: { Kind: StepKind.Explain } step }
            ? scripts.FirstOrDefault(script => DecisionAnswers.GetId(topic, script.Id) == step.Question)
            : null;
}
