using Interview.Data.Hiring.Assessing;
using Interview.Data.Hiring.Webhooks;
using Interview.Data.Model;
using Microsoft.EntityFrameworkCore;

namespace Interview.Data.Backups.Messages;

/// <summary>Keeps webhooks and tracking systems from getting an event again after a restore.</summary>
/// <param name="inBackup">The backup's own deliveries. The restore has published any others.</param>
internal sealed class RestoredDeliveries(InterviewDb db, MessageSnapshot old, HashSet<Guid> inBackup)
{
    private const string HeldOutcome = "Not sent, because a backup was restored. It may have arrived before";

    private readonly HashSet<(Guid Webhook, string Type, WebhookData Data)> _repeated = [];
    private Dictionary<Guid, InvitationStatus?> _statuses = [];
    private int _heldCount;

    /// <summary>Returns the number of events that may never have arrived, and that wait for their team.</summary>
    public async Task<int> Settle()
    {
        _statuses = await db.Candidates.Select(row => new { row.Id, row.PublishedStatus })
            .ToDictionaryAsync(row => row.Id, row => row.PublishedStatus);
        foreach (var delivery in await db.Deliveries.Where(row => row.DueAt != null).ToListAsync())
        {
            if (inBackup.Contains(delivery.Id))
            {
                await SettleQueued(delivery);
            }
            else
            {
                await SettlePublished(delivery);
            }
        }

        await CopyLaterDeliveries();
        return _heldCount;
    }

    private static (Guid, string, WebhookData) GetContent(DeliveryRow delivery) =>
        (delivery.WebhookId, delivery.Event, WebhookEvents.ParseData(delivery.Body));

    private IQueryable<DeliveryRow> Query(DeliveryRow delivery) => db.Deliveries.Where(row => row.Id == delivery.Id);

    private async Task SettleQueued(DeliveryRow delivery)
    {
        if (old.Deliveries.GetValueOrDefault(delivery.Id)?.Row is not { } latest)
        {
            await Hold(delivery);
            return;
        }

        await Query(delivery).ExecuteUpdateAsync(rows => rows
            .SetProperty(row => row.DueAt, latest.DueAt)
            .SetProperty(row => row.Tries, latest.Tries)
            .SetProperty(row => row.Outcome, latest.Outcome)
            .SetProperty(row => row.DeliveredAt, latest.DeliveredAt));
    }

    private async Task SettlePublished(DeliveryRow delivery)
    {
        var data = WebhookEvents.ParseData(delivery.Body);
        if (!IsCurrent(data))
        {
            await Query(delivery).ExecuteDeleteAsync();
        }
        else if (!IsKnown(data))
        {
            await Hold(delivery);
        }
        else if (!IsNewStatus(data))
        {
            // The old database's delivery takes its place, because receivers detect a retry by its ID.
            _repeated.Add(GetContent(delivery));
            await Query(delivery).ExecuteDeleteAsync();
        }
    }

    /// <summary>A later step of the restore may have deleted the candidate, or changed their status again.</summary>
    private bool IsCurrent(WebhookData data) => data.CandidateId is not { } candidate
        || (_statuses.TryGetValue(candidate, out var status) && (data.Status is null || data.Status == status));

    private bool IsKnown(WebhookData data) => data.CandidateId is { } candidate
        ? old.Candidates.ContainsKey(candidate)
        : old.Assessments.ContainsKey(data.AssessmentId.GetValueOrDefault());

    /// <summary>The restore itself withdraws the invitation of a lost attempt.</summary>
    private bool IsNewStatus(WebhookData data) =>
        data is { CandidateId: { } candidate, Status: { } status }
        && old.Candidates[candidate].PublishedStatus != status;

    private async Task Hold(DeliveryRow delivery)
    {
        _heldCount++;
        await Query(delivery).ExecuteUpdateAsync(rows => rows
            .SetProperty(row => row.DueAt, (DateTimeOffset?)null)
            .SetProperty(row => row.Tries, 0)
            .SetProperty(row => row.Outcome, HeldOutcome));
    }

    /// <summary>Copies what went out since the backup, and the waiting events that are still true.</summary>
    private async Task CopyLaterDeliveries()
    {
        var webhooks = await db.Webhooks.Select(row => row.Id).ToHashSetAsync();
        db.Deliveries.AddRange(
            from latest in old.Deliveries.Values
            let delivery = latest.Row
            where !inBackup.Contains(delivery.Id) && webhooks.Contains(delivery.WebhookId)
            let candidate = latest.Data.CandidateId
            where candidate is null || _statuses.ContainsKey(candidate.Value)
            where delivery.DueAt is null || _repeated.Contains(GetContent(delivery))
            select delivery);
        await db.SaveChangesAsync();
    }
}
