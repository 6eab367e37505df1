using Interview.Data.Teams.Webhooks;

namespace Interview.Web.Features.Teams.Webhooks;

/// <summary>Sends events to teams as they come, and again where they did not arrive.</summary>
internal sealed partial class WebhookSender(
    DeliveryQueue queue, WebhookClient client, TimeProvider time, ILogger<WebhookSender> log) : BackgroundService
{
    private const int Most = 50;
    private const int AtOnce = 10;

    private static readonly TimeSpan Between = TimeSpan.FromSeconds(2);

    /// <inheritdoc/>
    protected override async Task ExecuteAsync(CancellationToken stoppingToken)
    {
        using var timer = new PeriodicTimer(Between, time);
        while (await timer.WaitForNextTickAsync(stoppingToken))
        {
            try
            {
                await SendDue(stoppingToken);
            }
            catch (Exception reason) when (reason is not OperationCanceledException)
            {
                LogFailure(reason);
            }
        }
    }

    [LoggerMessage(LogLevel.Warning, "Webhooks are late; it is tried again in a few seconds.")]
    private partial void LogFailure(Exception reason);

    private async Task SendDue(CancellationToken cancel)
    {
        var due = await queue.Take(Most, cancel);
        var limits = new ParallelOptions { MaxDegreeOfParallelism = AtOnce, CancellationToken = cancel };
        await Parallel.ForEachAsync(due, limits, async (delivery, stop) =>
            await queue.Note(delivery.Id, await client.Send(delivery, stop), stop));
    }
}
