using Interview.Data.Hiring;
using Interview.Data.Hiring.Reports;
using Interview.Data.Hiring.Webhooks;
using Interview.Data.Model;
using Microsoft.EntityFrameworkCore;
using Microsoft.Extensions.Logging;

namespace Interview.Data.Upgrades;

/// <summary>Sends tracking systems the decisions on interviews that format 7 kept from them.</summary>
/// <remarks>It looks back only as far as deliveries are kept, since they show whether a system has been told.</remarks>
internal sealed class Step06TrackerDecisions(TimeProvider time, ILogger<Step06TrackerDecisions> log) : IUpgradeStep
{
    public async Task Run(InterviewDb db, CancellationToken cancel)
    {
        var teams = await db.Webhooks.Where(row => row.Tracker != null)
            .Select(row => row.TeamId).Distinct().ToListAsync(cancel);
        foreach (var team in teams)
        {
            var context = new TeamContext(db, Guid.Empty, team, TeamRole.Owner, time.GetNow());
            await Conversion.Run(db, log, team, () => Publish(context, cancel), cancel);
        }
    }

    private static async Task Publish(TeamContext context, CancellationToken cancel)
    {
        var db = context.Db;
        var since = context.Now - WebhookEvents.Retention;
        var interviews = context.QueryInterviews().Where(row => !row.HasLegacyDecision).Select(row => row.Id);
        var decidedAt = await db.InterviewDecisions.Where(row => row.At > since && interviews.Contains(row.InterviewId))
            .GroupBy(row => row.InterviewId, (id, entries) => new { Id = id, At = entries.Max(row => row.At) })
            .ToDictionaryAsync(interview => interview.Id, interview => interview.At, cancel);
        if (decidedAt.Count == 0)
        {
            return;
        }

        var trackers = WebhookEndpoints.QueryWithTrackers(context).Where(row => row.Tracker != null)
            .Select(row => row.Id);
        var deliveries = await db.Deliveries.Where(row => trackers.Contains(row.WebhookId))
            .Select(row => new { row.Body, row.CreatedAt })
            .ToListAsync(cancel);
        var toldAt = deliveries.ToLookup(row => WebhookEvents.ParseData(row.Body).CandidateId, row => row.CreatedAt);
        var tracked = context.QueryTeamCandidates().Where(row => row.Tracker != null && row.NotifiedResult != null);
        foreach (var (record, latest) in await LatestDecisions.Load(context, tracked, cancel))
        {
            var isRecent = decidedAt.TryGetValue(latest.InterviewId.GetValueOrDefault(), out var at);
            if (isRecent && !toldAt[record].Any(time => time >= at)
                && await tracked.SingleOrDefaultAsync(row => row.Id == record, cancel) is { } candidate)
            {
                await WebhookEvents.NotifyTracker(context.Db, WebhookEvents.CandidateDecided, candidate, context.Now);
            }
        }
    }
}
