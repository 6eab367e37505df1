using Interview.Data.Explain;
using Interview.Mocks.Explain;
using Interview.Practice.Explain;
using Interview.Questions;
using Interview.Web.Study.Today;

namespace Interview.Web.Study.Explain;

/// <summary>Finds the take that a page of Explain is about.</summary>
internal sealed class TakeLoader(QuestionBank bank, Takes takes)
{
    /// <summary>
    /// Loads a given take, or else the topic's unfinished one, or else creates the next one without storing it. Returns
    /// null if there's no such take, or if the topic has no situations.
    /// </summary>
    /// <param name="day">Null for a visitor who has saved nothing.</param>
    public async Task<Take?> Load(string topic, DailyPlan? day, Guid? id)
    {
        var past = ListPast(topic, day);
        if (id is { } stored)
        {
            return past.Exists(take => take.Id == stored) ? await takes.Find(day!.User, stored) : null;
        }

        var next = FindSchedule(topic, day)?.Pick(day?.Date ?? DateOnly.MinValue);

        // Practice that was left unfinished mustn't stand in the way of a take that counts.
        if (past is [.., { IsFinished: false } latest] && (latest.Counts || next is not { Counts: true }))
        {
            return await takes.Find(day!.User, latest.Id);
        }

        if (next is not var (situation, counts))
        {
            return null;
        }

        var script = bank.FindSituations(topic)!.Scripts.First(script => script.Id == situation);
        return new Take(topic, script, counts) { Number = past.Count };
    }

    /// <summary>Returns null if the topic has no situations.</summary>
    public TakeSchedule? FindSchedule(string topic, DailyPlan? day)
    {
        if (bank.FindSituations(topic) is not { Scripts: var scripts })
        {
            return null;
        }

        return new TakeSchedule([.. scripts.Select(script => script.Id)], ListPast(topic, day));
    }

    private static List<PastTake> ListPast(string topic, DailyPlan? day) =>
        [.. (day?.History.Takes ?? []).Where(take => take.Topic == topic)];
}
