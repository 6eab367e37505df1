using System.Collections.Immutable;
using Interview.Data.Model;
using Interview.Data.Writing;
using Microsoft.EntityFrameworkCore;

namespace Interview.Data.Hiring.Webhooks;

/// <summary>The webhook outbox. Each event is delivered at least once, or abandoned after the final attempt.</summary>
public sealed class DeliveryQueue(
    ITransactionRunner transactions, IDbContextFactory<InterviewDb> contexts, TimeProvider time)
{
    /// <summary>The delay after each failed attempt, almost four days in total.</summary>
    private static readonly ImmutableArray<TimeSpan> RetryDelays =
    [
        TimeSpan.FromSeconds(5),
        TimeSpan.FromMinutes(5),
        TimeSpan.FromMinutes(30),
        TimeSpan.FromHours(2),
        TimeSpan.FromHours(5),
        TimeSpan.FromHours(10),
        TimeSpan.FromHours(24),
        TimeSpan.FromHours(48),
    ];

    /// <summary>How long a sender holds an event exclusively. After a crash, the event is redelivered.</summary>
    private static readonly TimeSpan LeaseDuration = TimeSpan.FromMinutes(5);

    /// <summary>Leases the deliveries that are due, so that no other sender gets them.</summary>
    /// <param name="maxCount">The maximum number to return, most overdue first.</param>
    public async Task<IReadOnlyList<DueDelivery>> Take(int maxCount, CancellationToken cancel = default)
    {
        var now = time.GetNow();
        await using var db = await contexts.CreateDbContextAsync(cancel);
        var due = await db.Deliveries
            .Where(row => row.DueAt <= now)
            .OrderBy(row => row.DueAt)
            .Take(maxCount)
            .Join(db.Webhooks, row => row.WebhookId, webhook => webhook.Id, (row, webhook) => new
            {
                row.DueAt,
                Delivery = new DueDelivery(row.Id, webhook.Address, webhook.Secret, row.Body)
                {
                    IsForTracker = webhook.Tracker != null,
                },
            })
            .ToListAsync(cancel);
        if (due.Count == 0)
        {
            return [];
        }

        return await transactions.Run(
            async context =>
            {
                var taken = new List<DueDelivery>();
                foreach (var item in due)
                {
                    // If two senders race, only one updates the row.
                    var updated = await context.Deliveries
                        .Where(row => row.Id == item.Delivery.Id && row.DueAt == item.DueAt)
                        .ExecuteUpdateAsync(rows => rows.SetProperty(row => row.DueAt, now + LeaseDuration));
                    if (updated == 1)
                    {
                        taken.Add(item.Delivery);
                    }
                }

                return taken;
            },
            cancel);
    }

    /// <summary>
    /// Writes a webhook's message for an attempt that starts now. The event keeps its own facts, but the latest
    /// decision is the current one. Returns null if its candidate was deleted, and so has no latest decision.
    /// </summary>
    public async Task<DueDelivery?> WriteMessage(DueDelivery delivery, CancellationToken cancel = default)
    {
        var message = WebhookEvents.Parse(delivery.Body);
        if (message is not { Type: WebhookEvents.CandidateDecided, Data.CandidateId: { } candidate })
        {
            return delivery;
        }

        await using var db = await contexts.CreateDbContextAsync(cancel);
        if (await DecisionEvents.FindLatest(db, candidate, time.GetNow()) is not { } latest)
        {
            return null;
        }

        var data = message.Data with { LatestDecision = WebhookEvents.Format(latest) };
        return delivery with { Body = WebhookEvents.Serialize(message with { Data = data }) };
    }

    /// <summary>Records a delivery attempt's outcome, and schedules a retry if it failed and retries remain.</summary>
    /// <param name="delivery">The id of the delivery.</param>
    /// <param name="cancel">Cancels the wait. A queued write still commits.</param>
    public Task RecordOutcome(Guid delivery, DeliveryOutcome outcome, CancellationToken cancel = default) =>
        transactions.Run(async db =>
        {
            var now = time.GetNow();
            var deliveryQuery = db.Deliveries.Where(row => row.Id == delivery);
            var tries = await deliveryQuery.Select(row => row.Tries).SingleOrDefaultAsync();
            var dueAt = GetRetryTime(outcome, tries, now);
            var deliveredAt = outcome.HasArrived ? now : (DateTimeOffset?)null;
            return await deliveryQuery.ExecuteUpdateAsync(rows => rows
                .SetProperty(row => row.Tries, tries + 1)
                .SetProperty(row => row.Outcome, outcome.Text)
                .SetProperty(row => row.DueAt, dueAt)
                .SetProperty(row => row.DeliveredAt, deliveredAt));
        }, cancel);

    private static DateTimeOffset? GetRetryTime(DeliveryOutcome outcome, int tries, DateTimeOffset now)
    {
        if (outcome.HasArrived || outcome.IsGone || tries >= RetryDelays.Length)
        {
            return null;
        }

        var requestedSeconds = Math.Ceiling(outcome.RetryAfter.TotalSeconds);
        var delaySeconds = Math.Clamp(requestedSeconds, RetryDelays[tries].TotalSeconds, RetryDelays[^1].TotalSeconds);
        return now.AddSeconds(delaySeconds);
    }
}
