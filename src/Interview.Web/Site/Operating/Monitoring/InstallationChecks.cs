using Interview.Web.Shared.Configuration;
using Interview.Web.Shared.Controls;
using Interview.Web.Site.Hosting;

namespace Interview.Web.Site.Operating.Monitoring;

/// <summary>Finds mistakes in how the proxy, the nodes, sign-in, the AI model, and the database are set up.</summary>
internal static class InstallationChecks
{
    /// <summary>Checks the operator's own request, which came through the same proxy as everyone's.</summary>
    public static IEnumerable<SiteProblem> CheckProxy(HttpRequest request, SiteUrl site)
    {
        if (site.Address is { } address && !site.HasHost(request.Host.ToString()))
        {
            yield return CreateWarning(
                "The Host header doesn't match Site:Address",
                $"This request arrived for {request.Host}, not {address.Authority}.");
        }

        if (!request.IsHttps && !new Uri(site.ToAbsolute("/", request)).IsLoopback)
        {
            yield return CreateWarning(
                "The app doesn't see HTTPS",
                "This request arrived as plain HTTP, so sign-in cookies aren't restricted to HTTPS.");
        }
    }

    public static IEnumerable<SiteProblem> CheckNodes(IReadOnlyList<SiteNodeStatus> nodes, int? connectionLimit)
    {
        var running = nodes.Where(node => !node.IsSilent).ToList();
        foreach (var node in running.Where(node => node.Metrics.UnwritableTempFolder is not null))
        {
            yield return CreateWarning(
                $"{node.Name} can't write temporary files",
                $"{node.Metrics.UnwritableTempFolder} isn't writable, so uploads over 64 KB fail.");
        }

        foreach (var node in running.Where(node => node.Metrics.AiProblem is not null))
        {
            yield return CreateWarning($"{node.Name} can't use the AI model", node.Metrics.AiProblem!);
        }

        var connections = running.Sum(node => node.Metrics.MaxConnections);
        if (connections > connectionLimit)
        {
            yield return CreateWarning(
                "PostgreSQL can run out of connections",
                $"The nodes can open {connections}, but it accepts only {connectionLimit}.");
        }
    }

    /// <summary>Reports a database that was created after some of the daily backups, as after a lost volume.</summary>
    public static IEnumerable<SiteProblem> CheckBackups(BackupSettings? settings, DateTimeOffset? databaseCreatedAt)
    {
        if (settings is null || databaseCreatedAt is null)
        {
            yield break;
        }

        var earlierBackups = DailyBackupFiles.ListBefore(settings.Folder, databaseCreatedAt.Value);
        if (earlierBackups.Count > 0)
        {
            yield return new(
                "The database is newer than its backups",
                $"It was created empty, after {earlierBackups[0].Name} was written. The site's data may be missing.",
                "The database is new",
                IsUrgent: true);
        }
    }

    /// <summary>Reports the latest failed sign-in on any node, for a day.</summary>
    public static IEnumerable<SiteProblem> CheckSignIns(IReadOnlyList<SiteNodeStatus> nodes, DateTimeOffset now)
    {
        var latest = nodes.MaxBy(node => node.Metrics.SignInFailure?.At);
        if (latest?.Metrics.SignInFailure is { } failure && now - failure.At < TimeSpan.FromDays(1))
        {
            yield return new(
                $"A sign-in with {failure.Provider} failed {TimeText.FormatAgo(now - failure.At)}",
                $"On {latest.Name}. {failure.Reason}",
                "Company sign-in fails");
        }
    }

    private static SiteProblem CreateWarning(string title, string detail) =>
        new(title, detail, "Check the installation") { HelpPage = "operating" };
}
