using Interview.Data;

namespace Interview.Web.Accounts.Emails;

/// <summary>
/// Sends emails as they're queued, and polls for those that are due for a retry or that another node abandoned.
/// </summary>
internal sealed partial class EmailDeliveryService(
    EmailOutbox outbox, TimeProvider time, ILogger<EmailDeliveryService> log)
    : PeriodicService(TimeSpan.FromSeconds(10), time)
{
    /// <summary>Mail servers apply their rate limits per minute.</summary>
    private static readonly TimeSpan BreakDuration = TimeSpan.FromMinutes(1);

    /// <inheritdoc/>
    public override Task StartAsync(CancellationToken cancellationToken)
    {
        if (outbox.IsConfigured)
        {
            return base.StartAsync(cancellationToken);
        }

        log.LogWarning("Email is off, so users can't reset their own passwords. Set Mail:Host.");
        return Task.CompletedTask;
    }

    /// <inheritdoc/>
    protected override async Task Wait(TimeSpan pause, CancellationToken cancel)
    {
        using var due = new CancellationTokenSource(pause, Time);
        using var either = CancellationTokenSource.CreateLinkedTokenSource(due.Token, cancel);
        await outbox.WaitForSignal(either.Token).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
    }

    /// <inheritdoc/>
    protected override async Task RunOnce(CancellationToken cancel)
    {
        var canContinue = await outbox.SendDue(cancel);
        if (!canContinue)
        {
            await Task.Delay(BreakDuration, Time, cancel);
        }
    }

    [LoggerMessage(LogLevel.Warning, "Emails are delayed; retrying in a few seconds.")]
    protected override partial void LogFailure(Exception reason);
}
