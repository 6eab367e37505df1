using Interview.Data;
using Interview.Data.Partners;
using Interview.Web.Accounts.Emails;

namespace Interview.Web.Interviews.Partners;

/// <summary>Enforces match deadlines, pairs waiting users, and sends the related emails.</summary>
internal sealed partial class MatchmakingService(
    MatchUpkeep upkeep,
    Matchmaker matchmaker,
    PartnerOptions options,
    EmailOutbox outbox,
    TimeProvider time,
    ILogger<MatchmakingService> log)
    : PeriodicService(TimeSpan.FromSeconds(30), time)
{
    /// <summary>Runs one pass of deadline checks, pairing, and emails.</summary>
    public async Task Run(CancellationToken cancel)
    {
        await upkeep.Advance(cancel);
        await matchmaker.Match(cancel);
        await upkeep.EnqueueNotifications(cancel);
        outbox.Signal();
    }

    /// <inheritdoc/>
    protected override Task ExecuteAsync(CancellationToken stoppingToken)
    {
        if (options.Scope == PartnerScope.Off)
        {
            return Task.CompletedTask;
        }

        return base.ExecuteAsync(stoppingToken);
    }

    /// <inheritdoc/>
    protected override Task RunOnce(CancellationToken cancel) => Run(cancel);

    [LoggerMessage(LogLevel.Warning, "Partners couldn't be matched; retrying in 30 seconds.")]
    protected override partial void LogFailure(Exception reason);
}
