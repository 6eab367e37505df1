using Interview.Data;
using Interview.Data.Hiring.Webhooks;
using Interview.Web.Hiring.Api.Trackers;

namespace Interview.Web.Hiring.Webhooks;

/// <summary>Delivers queued webhook events and retries failed deliveries.</summary>
internal sealed partial class WebhookSender(
    DeliveryQueue queue, WebhookClient client, TrackerClient trackers, TimeProvider time, ILogger<WebhookSender> log)
    : PeriodicService(TimeSpan.FromSeconds(2), time)
{
    private const int BatchSize = 50;
    private const int MaxConcurrency = 10;

    /// <inheritdoc/>
    protected override async Task RunOnce(CancellationToken cancel)
    {
        var due = await queue.Take(BatchSize, cancel);
        var limits = new ParallelOptions { MaxDegreeOfParallelism = MaxConcurrency, CancellationToken = cancel };
        await Parallel.ForEachAsync(due, limits, async (delivery, stop) =>
            await WorkItem.Run(log, delivery.Id, () => Deliver(delivery, stop), stop));
    }

    /// <summary>Makes one attempt, and records its outcome.</summary>
    public async Task Deliver(DueDelivery delivery, CancellationToken cancel)
    {
        // An exception counts as a failed attempt, so the delivery backs off and the team can see it.
        var outcome = new DeliveryOutcome(HasArrived: false, "Couldn't be sent because of an error on our side");
        await WorkItem.Run(log, delivery.Id, async () => outcome = await Send(delivery, cancel), cancel);
        await queue.RecordOutcome(delivery.Id, outcome, cancel);
    }

    private async Task<DeliveryOutcome> Send(DueDelivery delivery, CancellationToken cancel)
    {
        if (delivery.IsForTracker)
        {
            return await trackers.Send(delivery, cancel);
        }

        return await queue.WriteMessage(delivery, cancel) is { } message
            ? await client.Send(message, cancel)
            : new DeliveryOutcome(HasArrived: false, "The candidate is gone") { IsGone = true };
    }

    [LoggerMessage(LogLevel.Warning, "Webhooks are delayed; retrying in a few seconds.")]
    protected override partial void LogFailure(Exception reason);
}
