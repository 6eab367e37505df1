using Interview.Data.Operating;
using Interview.Data.Outages;
using Interview.Playback.Formatting;
using Interview.Web.Shared.Controls;

namespace Interview.Web.Site.Operating.Monitoring;

/// <summary>Detects problems. The thresholds match the alert rules in <c>src/deploy</c>.</summary>
internal static class SiteProblemDetector
{
    private const double MaxMemoryUsage = 0.9;
    private const int MaxPagesShown = 5;
    private const string Overloaded = "The site is overloaded";
    private const string FullDisk = "The disk is full";

    /// <summary>After this long, a daily backup is overdue.</summary>
    private static readonly TimeSpan MaxBackupAge = TimeSpan.FromDays(2);

    private static readonly TimeSpan MaxClockSkew = TimeSpan.FromSeconds(5);

    /// <summary>Whether a clock is too far from the database's.</summary>
    public static bool IsClockSkewed(TimeSpan clockAhead) => clockAhead.Duration() > MaxClockSkew;

    /// <summary>All problems, urgent ones first.</summary>
    public static IReadOnlyList<SiteProblem> Detect(
        SiteSnapshot view, IReadOnlyList<SiteNodeStatus> nodes, DateTimeOffset now)
    {
        List<SiteProblem> problems = [.. CheckDatabase(view), .. nodes.SelectMany(CheckNode), .. CheckContent(nodes)];

        // Without the database, every page fails.
        if (!view.IsUnreachable)
        {
            problems.AddRange(CheckPages(nodes));
        }

        if (view.State is { } state)
        {
            var databaseNow = now - state.ClockAhead;
            problems.AddRange(CheckSite(state, databaseNow));
        }

        problems.AddRange(InstallationChecks.CheckNodes(nodes, view.State?.ConnectionLimit));
        return [.. problems.OrderByDescending(problem => problem.IsUrgent)];
    }

    private static SiteProblem[] CheckDatabase(SiteSnapshot view) => view switch
    {
        { Failure: null } => [],
        { IsOverloaded: true } =>
            [new(Overloaded, "The database is up, but requests time out waiting for it.", Overloaded, IsUrgent: true)],
        { IsUnreachable: true } => [new("The database is down", view.Failure, "The database is gone", IsUrgent: true)],
        _ => [new("Nothing can be saved", view.Failure, FullDisk, IsUrgent: true)],
    };

    private static IEnumerable<SiteProblem> CheckNode(SiteNodeStatus node)
    {
        var name = node.Name;
        var metrics = node.Metrics;
        if (node.IsSilent)
        {
            var detail =
                $"No report for {TimeText.FormatDuration(node.Age)}. It has crashed, or can't write to the database.";
            yield return new($"{name} is silent", detail, "Start and stop", IsUrgent: true);
            yield break;
        }

        if (metrics.SaveFailure is { } failure)
        {
            yield return new($"{name} can't save answers", failure.Message, GetHelp(failure.Cause), IsUrgent: true);
        }

        if (IsClockSkewed(metrics.ClockAhead))
        {
            yield return new(
                $"The clock on {name} is {DescribeSkew(metrics.ClockAhead)}",
                "It differs from the database's, so exams and hiring tests end at the wrong time.",
                "The clock is wrong",
                IsUrgent: true);
        }

        if (metrics.MemoryBytes > MaxMemoryUsage * metrics.MemoryLimitBytes)
        {
            var usage =
                $"It uses {ByteSizes.Format(metrics.MemoryBytes)} of {ByteSizes.Format(metrics.MemoryLimitBytes)}.";
            yield return new($"{name} is low on memory", usage, "Memory is short");
        }

        if (metrics.EmailFailedAgo is { TotalDays: < 1 } ago)
        {
            var latest = $"Refused or expired, most recently {TimeText.FormatAgo(ago)}. The log has the reason.";
            yield return new(
                $"{name} gave up on {Numbers.Pluralize(metrics.FailedEmails, "email")}", latest, "Emails don't arrive");
        }
    }

    private static string DescribeSkew(TimeSpan clockAhead)
    {
        var skew = TimeSpan.FromSeconds(Math.Round(clockAhead.Duration().TotalSeconds));
        var direction = clockAhead > TimeSpan.Zero ? "ahead" : "behind";
        return $"{TimeText.FormatDuration(skew)} {direction}";
    }

    private static string GetHelp(SaveFailureCause cause) => cause switch
    {
        SaveFailureCause.FullDisk => FullDisk,
        SaveFailureCause.Overload => Overloaded,
        _ => "The database is gone",
    };

    private static IEnumerable<SiteProblem> CheckContent(IReadOnlyList<SiteNodeStatus> nodes) => nodes
        .Where(node => !node.IsSilent && node.Metrics.RefusedContent is not null)
        .GroupBy(node => node.Metrics.RefusedContent!, node => node.Name, StringComparer.Ordinal)
        .Select(nodeNames => new SiteProblem(
            $"{string.Join(", ", nodeNames)} rejected a content update", nodeNames.Key, "Content was refused"));

    private static IEnumerable<SiteProblem> CheckPages(IReadOnlyList<SiteNodeStatus> nodes)
    {
        var errorCounts = nodes.SelectMany(
            node => node.Metrics.Errors, (node, page) => (Page: page.Key, Count: page.Value, node.Name));
        var worstPages = errorCounts
            .GroupBy(errors => errors.Page, StringComparer.Ordinal)
            .OrderByDescending(page => page.Sum(errors => errors.Count))
            .Take(MaxPagesShown);
        foreach (var page in worstPages)
        {
            var total = page.Sum(errors => errors.Count);
            var nodeNames = page.Select(errors => errors.Name);
            yield return DescribeErrors(page.Key, total, nodeNames);
        }
    }

    private static SiteProblem DescribeErrors(string page, int count, IEnumerable<string> nodes)
    {
        var (circumstance, help) = page switch
        {
            RecentErrors.Outage => ("while the database was down", "The database is gone"),
            RecentErrors.FullDisk => ("while the disk was full", FullDisk),
            RecentErrors.Overload => ("while the site was overloaded", Overloaded),
            _ => ($"in {page}", "A page fails"),
        };
        return new(
            $"{Numbers.Pluralize(count, "error")} {circumstance}",
            $"In the last hour. See the log of {string.Join(", ", nodes)}.",
            help);
    }

    private static IEnumerable<SiteProblem> CheckSite(SiteState state, DateTimeOffset now)
    {
        if (state.DelayedEmails > 0)
        {
            yield return new(
                Numbers.Pluralize(state.DelayedEmails, "delayed email"),
                "The app keeps trying. The log has the server's response.",
                "Emails don't arrive");
        }

        if (state.LateWebhooks > 0)
        {
            yield return new(
                Numbers.Pluralize(state.LateWebhooks, "late webhook"),
                "Not delivered after five minutes. The app keeps trying.",
                "Webhooks are late");
        }

        if (now - state.LastRestore is { TotalDays: < 1 } sinceRestore)
        {
            yield return new(
                $"A backup was restored {TimeText.FormatAgo(sinceRestore)}",
                "Work done after that backup is lost. Ask each team's owners to check their audit log.",
                "Restore");
        }

        if (state.LastBackup is not { } backup)
        {
            yield return new("No backup yet", "If the database is lost, so is everything in it.", "Back up");
        }
        else if (now - backup > MaxBackupAge)
        {
            yield return new(
                $"The last backup was {TimeText.FormatAgo(now - backup)}", "Make one every day.", "Back up");
        }
    }
}
