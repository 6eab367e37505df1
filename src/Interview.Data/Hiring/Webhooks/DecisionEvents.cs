using Interview.Data.Hiring.Interviewing;
using Interview.Data.Hiring.Reports;
using Interview.Data.Model;
using Microsoft.EntityFrameworkCore;

namespace Interview.Data.Hiring.Webhooks;

/// <summary>Tells webhooks and tracking systems about decisions. They know a person by their test's record.</summary>
internal static class DecisionEvents
{
    /// <summary>Publishes a decision that was just saved on tests.</summary>
    public static Task PublishForTests(TeamContext context, List<Guid> records, Decision decision) =>
        Publish(context, records.ConvertAll(record => new Decided(record, decision, InterviewId: null)));

    /// <summary>Publishes a decision that was just saved on interviews.</summary>
    public static async Task PublishForInterviews(TeamContext context, List<Guid> interviews, Decision decision)
    {
        var rows = context.Db.LiveInterviews.Where(row => interviews.Contains(row.Id));
        var tests = await InterviewTestMatcher.Match(context, rows, CancellationToken.None);
        await Publish(context, [.. tests.Select(match => new Decided(match.Value, decision, match.Key))]);
    }

    /// <summary>Runs a command that decides nothing, and publishes the latest decisions that it changes.</summary>
    /// <param name="records">All records of the people whom the command affects.</param>
    public static async Task PublishChanges(TeamContext context, List<Guid> records, Func<Task> command)
    {
        var before = await LoadLatest(context, records);
        await command();
        var changes =
            from after in await LoadLatest(context, records)
            where after.Value != before.GetValueOrDefault(after.Key)
            select new Decided(after.Key, after.Value.Decision, after.Value.InterviewId);
        await Publish(context, [.. changes]);
    }

    /// <summary>Returns the latest decision on a test or its interviews, or null if the record is gone.</summary>
    public static async Task<Decision?> FindLatest(InterviewDb db, Guid record, DateTimeOffset now)
    {
        if (await TeamContext.FindForCandidate(db, record, now) is not { } context)
        {
            return null;
        }

        var latest = await LoadLatest(context, [record]);
        return latest.GetValueOrDefault(record)?.Decision;
    }

    private static async Task Publish(TeamContext context, List<Decided> events)
    {
        if (events.Count == 0 || !await WebhookEndpoints.QueryWithTrackers(context).AnyAsync())
        {
            return;
        }

        var records = events.ConvertAll(decided => decided.Record);
        var rows = await context.Db.Candidates.Where(row => records.Contains(row.Id)).ToDictionaryAsync(row => row.Id);
        var latest = await LoadLatest(context, records);
        foreach (var (record, decision, interview) in events.Where(decided => latest.ContainsKey(decided.Record)))
        {
            await WebhookEvents.PublishDecision(context, rows[record], decision, interview, latest[record].Decision);
        }
    }

    private static Task<Dictionary<Guid, LatestDecision>> LoadLatest(TeamContext context, List<Guid> records) =>
        LatestDecisions.Load(
            context, context.Db.Candidates.Where(row => records.Contains(row.Id)), CancellationToken.None);

    private sealed record Decided(Guid Record, Decision Decision, Guid? InterviewId);
}
