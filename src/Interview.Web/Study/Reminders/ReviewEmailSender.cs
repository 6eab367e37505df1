using Interview.Data;
using Interview.Data.Preferences;
using Interview.Data.Reminders;
using Interview.Web.Accounts.Emails;
using Interview.Web.Shared.Configuration;
using Interview.Web.Shared.Content;
using Interview.Web.Study.Today;

namespace Interview.Web.Study.Reminders;

/// <summary>Emails learners who opted in when reviews are due: during the daytime, and at most once a day.</summary>
internal sealed partial class ReviewEmailSender(
    ReviewReminders reminders,
    LiveContent content,
    EmailOutbox outbox,
    SiteUrl site,
    TimeProvider time,
    ILogger<ReviewEmailSender> log)
    : PeriodicService(TimeSpan.FromHours(1), time)
{
    private const int FirstHour = 8;
    private const int LastHour = 20;

    /// <summary>Emails each learner who is due a review reminder.</summary>
    public async Task SendDue(DayCache summaries, CancellationToken cancel)
    {
        foreach (var reminder in await reminders.ListRecipients(cancel))
        {
            await WorkItem.Run(log, reminder.User, () => SendIfDue(reminder, summaries, cancel), cancel);
        }
    }

    /// <inheritdoc/>
    protected override Task ExecuteAsync(CancellationToken stoppingToken)
    {
        if (outbox.IsConfigured && site.Address is not null)
        {
            return base.ExecuteAsync(stoppingToken);
        }

        return Task.CompletedTask;
    }

    /// <inheritdoc/>
    protected override Task RunOnce(CancellationToken cancel) =>
        SendDue(content.Current.GetRequiredService<DayCache>(), cancel);

    private async Task SendIfDue(Reminder reminder, DayCache summaries, CancellationToken cancel)
    {
        var timeZone = TimeZones.Find(reminder.TimeZone) ?? TimeZoneInfo.Utc;
        var localTime = TimeZoneInfo.ConvertTime(Time.GetUtcNow(), timeZone);
        if (localTime.Hour is < FirstHour or > LastHour)
        {
            return;
        }

        var due = (await summaries.GetSummary(reminder.User, cancel)).DueQuestions.Count;
        if (due == 0)
        {
            return;
        }

        var untilNight = TimeSpan.FromHours(LastHour + 1) - localTime.TimeOfDay;
        if (await reminders.TryEnqueue(reminder.User, untilNight, cancel))
        {
            outbox.Signal();
        }
    }

    [LoggerMessage(LogLevel.Warning, "Emails about reviews could not be sent; retrying in an hour.")]
    protected override partial void LogFailure(Exception reason);
}
