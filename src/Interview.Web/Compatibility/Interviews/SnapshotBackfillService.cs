using Interview.Data.Mocks;
using Interview.Questions.Mocks;
using Interview.Web.Shared.Content;

namespace Interview.Web.Interviews;

/// <summary>Adds snapshots to the rounds of earlier releases, before the app takes requests.</summary>
internal sealed class SnapshotBackfillService(MockSessions sessions, LiveContent content) : IHostedService
{
    public Task StartAsync(CancellationToken cancellationToken) => sessions.BackfillSnapshots(
        new LegacySnapshots(content.Current.Bank, ContentSource.BundledPath).Find, cancellationToken);

    public Task StopAsync(CancellationToken cancellationToken) => Task.CompletedTask;
}
