namespace Interview.Web.Features.Accounts.Emails;

/// <summary>Sends mails as they come, and looks for those that are due again or that another node left.</summary>
internal sealed partial class MailRounds(Outbox outbox, TimeProvider time, ILogger<MailRounds> log) : BackgroundService
{
    private static readonly TimeSpan Between = TimeSpan.FromSeconds(10);

    /// <summary>Servers count their limits by the minute.</summary>
    private static readonly TimeSpan Rest = TimeSpan.FromMinutes(1);

    /// <inheritdoc/>
    public override Task StartAsync(CancellationToken cancellationToken)
    {
        if (outbox.IsOpen)
        {
            return base.StartAsync(cancellationToken);
        }

        log.LogWarning("Mails cannot be sent, so nobody can reset a forgotten password: set Mail:Host.");
        return Task.CompletedTask;
    }

    /// <inheritdoc/>
    protected override async Task ExecuteAsync(CancellationToken stoppingToken)
    {
        while (!stoppingToken.IsCancellationRequested)
        {
            using var due = new CancellationTokenSource(Between, time);
            using var either = CancellationTokenSource.CreateLinkedTokenSource(due.Token, stoppingToken);
            await outbox.Woken(either.Token).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
            try
            {
                if (!await outbox.SendDue(stoppingToken))
                {
                    await Task.Delay(Rest, time, stoppingToken).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
                }
            }
            catch (Exception reason)
            {
                LogFailure(reason);
            }
        }
    }

    [LoggerMessage(LogLevel.Warning, "Mails are late; it is tried again in a few seconds.")]
    private partial void LogFailure(Exception reason);
}
