using System.Diagnostics.Metrics;
using Interview.Data.Operating;
using Interview.Web.Shared;

namespace Interview.Web.Site.Operating.Monitoring;

/// <summary>Publishes the operators' page statistics as metrics, without querying the database.</summary>
internal sealed class SiteMeter(
    IMeterFactory meters, SiteMonitor monitor, LocalNode node, RecentErrors errors, TimeProvider time) : IHostedService
{
    /// <summary>The meter's name.</summary>
    public const string Name = MeterNames.Web;

    private NodeMetrics Metrics => node.CollectMetrics(monitor.View.ClockAhead);

    /// <inheritdoc/>
    public Task StartAsync(CancellationToken cancellationToken)
    {
        var meter = meters.Create(Name);
        RegisterNodeMetrics(meter);
        RegisterSiteMetrics(meter);
        return Task.CompletedTask;
    }

    /// <inheritdoc/>
    public Task StopAsync(CancellationToken cancellationToken) => Task.CompletedTask;

    private static Measurement<long> CreateMeasurement(long value, string tagName, string tagValue) =>
        new(value, new KeyValuePair<string, object?>(tagName, tagValue));

    private void RegisterNodeMetrics(Meter meter)
    {
        meter.CreateObservableGauge(
            "interview.version",
            () => CreateMeasurement(1, "version", LocalNode.Version),
            null,
            "The version, as a label.");
        meter.CreateObservableCounter(
            "interview.errors",
            () => errors.CountSinceStart().Select(page => CreateMeasurement(page.Value, "page", page.Key)),
            "{error}",
            "Errors in the log, by page.");
        meter.CreateObservableCounter(
            "interview.emails.failed", () => Metrics.FailedEmails, "{email}", "Emails that were refused or expired.");
        meter.CreateObservableGauge("interview.pages.live", () => Metrics.LivePages, "{page}",
            "Open interactive pages.");
        meter.CreateObservableGauge("interview.memory.used", () => Metrics.MemoryBytes, "By", "Memory in use.");
        meter.CreateObservableGauge(
            "interview.memory.limit", () => Metrics.MemoryLimitBytes, "By", "Memory that the process may use.");
        meter.CreateObservableGauge(
            "interview.content.refused",
            () => Metrics.RefusedContent is null ? 0 : 1,
            null,
            "1 if the latest content update was rejected.");
        meter.CreateObservableGauge(
            "interview.database.up",
            () => monitor.View.Failure is null && Metrics.SaveFailure is null ? 1 : 0,
            null,
            "1 if this node can read and write the database.");
    }

    private void RegisterSiteMetrics(Meter meter)
    {
        AddGauge("interview.clock.ahead", "s",
            "Offset from the database's clock.", state => state.ClockAhead.TotalSeconds);
        AddGauge("interview.emails.delayed", "{email}",
            "Emails with a failed delivery attempt.", state => state.DelayedEmails);
        AddGauge("interview.webhooks.late", "{webhook}", "Not delivered after 5 minutes.", state => state.LateWebhooks);
        AddGauge("interview.backup.age", "s", "Since the last backup; infinite without one.", state =>
            (time.GetUtcNow() - state.ClockAhead - state.LastBackup)?.TotalSeconds ?? double.PositiveInfinity);

        void AddGauge(string name, string unit, string description, Func<SiteState, double> read) =>
            meter.CreateObservableGauge<double>(name, () => Measure(read), unit, description);
    }

    private Measurement<double>[] Measure(Func<SiteState, double> read)
    {
        // Before the first poll, report no value instead of a wrong one.
        var state = monitor.View.State;
        if (state is null)
        {
            return [];
        }

        return [new(read(state))];
    }
}
