using System.Globalization;
using Interview.Data;
using Interview.Data.Emails;
using Interview.Data.Hiring.Records;
using Interview.Playback.Formatting;
using Interview.Web.Accounts.Emails;
using Interview.Web.Shared.Configuration;

namespace Interview.Web.Hiring.Records;

/// <summary>Warns team owners by email that candidates' names and answers will soon be deleted.</summary>
internal sealed partial class DeletionEmails(
    DeletionWarnings warnings, EmailOutbox outbox, SiteUrl site, TimeProvider time, ILogger<DeletionEmails> log)
    : PeriodicService(TimeSpan.FromHours(1), time)
{
    /// <summary>Builds the email for an owner.</summary>
    public static Email Build(DeletionEmail deletion, Uri site)
    {
        var (address, warning, isPostponed) = deletion;
        var topic = isPostponed ? "Candidate data is kept longer" : "Candidate data will be deleted soon";
        var date = warning.At.UtcDateTime.ToString("MMMM d, yyyy, 'at' h:mm tt 'UTC'", CultureInfo.InvariantCulture);
        var records = new Uri(site, $"/teams/{warning.Team}/assessments/{warning.Assessment}#records").AbsoluteUri;
        var candidates = $"{Numbers.Pluralize(warning.Candidates, "candidate")} of the test \"{warning.Title}\"";
        return new Email(address, $"{topic}: {warning.Title}", $"""
            On {date}, we delete the names and answers of {candidates}. That can't be undone.

            If you have to keep these records, download them first, or change the date:
            {records}

            You get this email because you're an owner of the team.

            """)
        {
            Links = [new("Open the records", records)],
        };
    }

    /// <inheritdoc/>
    protected override Task ExecuteAsync(CancellationToken stoppingToken)
    {
        if (outbox.HasMailServer && site.Address is not null)
        {
            return base.ExecuteAsync(stoppingToken);
        }

        return Task.CompletedTask;
    }

    /// <inheritdoc/>
    protected override async Task RunOnce(CancellationToken cancel)
    {
        await warnings.EnqueueDue(cancel);
        outbox.Signal();
    }

    [LoggerMessage(LogLevel.Warning, "Deletion warnings are delayed; retrying in an hour.")]
    protected override partial void LogFailure(Exception reason);
}
