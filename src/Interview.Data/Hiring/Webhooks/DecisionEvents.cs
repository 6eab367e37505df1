using Interview.Data.Hiring.Interviewing;
using Interview.Data.Hiring.Reports;
using Microsoft.EntityFrameworkCore;

namespace Interview.Data.Hiring.Webhooks;

/// <summary>Tells webhooks and tracking systems about decisions. They know a person by their test's record.</summary>
internal static class DecisionEvents
{
    /// <summary>Publishes a decision that was just saved on tests.</summary>
    public static Task PublishForTests(TeamContext work, List<Guid> records, Decision decision) =>
        Publish(work, records.ConvertAll(record => new Decided(record, decision, InterviewId: null)));

    /// <summary>Publishes a decision that was just saved on interviews.</summary>
    public static async Task PublishForInterviews(TeamContext work, List<Guid> interviews, Decision decision)
    {
        var rows = work.Db.LiveInterviews.Where(row => interviews.Contains(row.Id));
        var tests = await InterviewTestMatcher.Match(work, rows, CancellationToken.None);
        await Publish(work, [.. tests.Select(match => new Decided(match.Value, decision, match.Key))]);
    }

    /// <summary>Runs a command that decides nothing, and publishes the latest decisions that it changes.</summary>
    /// <param name="records">All records of the people whom the command affects.</param>
    public static async Task PublishChanges(TeamContext work, List<Guid> records, Func<Task> command)
    {
        var before = await LoadLatest(work, records);
        await command();
        var changes =
            from after in await LoadLatest(work, records)
            where after.Value != before.GetValueOrDefault(after.Key)
            select new Decided(after.Key, after.Value.Decision, after.Value.InterviewId);
        await Publish(work, [.. changes]);
    }

    private static async Task Publish(TeamContext work, List<Decided> events)
    {
        if (events.Count == 0 || !await WebhookEndpoints.QueryWithTrackers(work).AnyAsync())
        {
            return;
        }

        var records = events.ConvertAll(decided => decided.Record);
        var rows = await work.Db.Candidates.Where(row => records.Contains(row.Id)).ToDictionaryAsync(row => row.Id);
        var latest = await LoadLatest(work, records);
        foreach (var (record, decision, interview) in events.Where(decided => latest.ContainsKey(decided.Record)))
        {
            await WebhookEvents.PublishDecision(work, rows[record], decision, interview, latest[record].Decision);
        }
    }

    private static Task<Dictionary<Guid, LatestDecision>> LoadLatest(TeamContext work, List<Guid> records) =>
        LatestDecisions.Load(work, work.Db.Candidates.Where(row => records.Contains(row.Id)), CancellationToken.None);

    private sealed record Decided(Guid Record, Decision Decision, Guid? InterviewId);
}
