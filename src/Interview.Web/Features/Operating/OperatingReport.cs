using System.Collections.Immutable;
using System.Reflection;
using Interview.Data;
using Interview.Data.Operating;
using Interview.Web.Components.Kit;
using Interview.Web.Features.Accounts.Emails;
using Interview.Web.Hosting;

namespace Interview.Web.Features.Operating;

/// <summary>What an operator looks at first, in words.</summary>
internal sealed class OperatingReport(
    IConfiguration configuration,
    OperatingData data,
    ProcessMeter process,
    RecentRequests requests,
    RecentErrors errors,
    Outbox outbox,
    TimeProvider time)
{
    /// <summary>Operators who back up once a day are late then.</summary>
    private static readonly TimeSpan BackupAgeMax = TimeSpan.FromDays(2);

    private const double Megabyte = 1_000_000;
    private const int CommitLength = 7;

    /// <summary>Reads everything now.</summary>
    public async Task<ImmutableArray<OperatingGroup>> Read(CancellationToken cancel)
    {
        var figures = await data.Read(cancel);
        return [Process(), Database(figures), Use(figures), Deliveries(figures)];
    }

    private OperatingGroup Process()
    {
        var (perSecond, p99) = requests.Read();
        return new OperatingGroup(
            "This process",
            [
                new("Version", Version()),
                new("Uptime", Times.Duration(process.Uptime)),
                new("Live pages", Numbers.Count(process.Circuits)),
                new("Requests a second", Numbers.Text(perSecond)),
                new("p99 latency", p99 is { } time ? $"{Numbers.Text(time.TotalMilliseconds, "#,0.#")} ms" : "–"),
                new("Errors in the last hour", Numbers.Count(errors.Count), errors.Count > 0),
            ]);
    }

    private OperatingGroup Database(DatabaseFigures figures)
    {
        var options = configuration.Database();
        return new OperatingGroup(
            "Database",
            [
                new("Kind", options.Provider == DatabaseProvider.Sqlite ? "SQLite" : "PostgreSQL"),
                new("Size", Size(figures.Bytes)),
                new("Disk space left", DiskLeft(options) is { } left ? Size(left) : "see the database server"),
                Backup(time.GetUtcNow() - figures.LastBackup),
                new("Migrations", Numbers.Count(figures.Migrations)),
                new("Latest migration", figures.LastMigration.Split('_')[^1]),
            ]);
    }

    private static OperatingFigure Backup(TimeSpan? age) => age is { } past
        ? new OperatingFigure("Last backup", $"{Times.Ago(past)}, verified", past > BackupAgeMax)
        : new OperatingFigure("Last backup", "No backup yet", NeedsCare: true, Help: "/docs/runbook");

    private static OperatingGroup Use(DatabaseFigures figures) => new(
        "Use",
        [
            new("Answers in the last hour", Numbers.Count(figures.AnswersOfHour)),
            new("Answers in the last 24 hours", Numbers.Count(figures.AnswersOfDay)),
            new("Quizzes in progress, started in the last 24 hours", Numbers.Count(figures.RunningSessions)),
            new("Accounts", Numbers.Count(figures.Accounts)),
            new("Visitors without an account", Numbers.Count(figures.Visitors)),
        ]);

    private OperatingGroup Deliveries(DatabaseFigures figures) => new(
        "Emails and webhooks",
        [
            new("Emails waiting", outbox.IsOpen ? Numbers.Count(figures.WaitingEmails) : "no mail server"),
            new("Emails failed since the start", Numbers.Count(outbox.Lost), outbox.Lost > 0),
            new("Webhooks to retry", Numbers.Count(figures.LateDeliveries)),
            new("Webhooks given up", Numbers.Count(figures.LostDeliveries), figures.LostDeliveries > 0),
        ]);

    /// <summary>Where PostgreSQL keeps its files is not ours to see.</summary>
    private static long? DiskLeft(DatabaseOptions options) => options.Provider == DatabaseProvider.Sqlite
        ? new DriveInfo(Path.GetDirectoryName(Path.GetFullPath(options.Place()))!).AvailableFreeSpace
        : null;

    private static string Size(long bytes) => bytes < 1000 * Megabyte
        ? $"{Numbers.Text(bytes / Megabyte, "#,0.#")} MB"
        : $"{Numbers.Text(bytes / Megabyte / 1000, "#,0.#")} GB";

    /// <summary>The release, and the start of its commit.</summary>
    private static string Version()
    {
        var version = typeof(OperatingReport).Assembly.GetCustomAttribute<AssemblyInformationalVersionAttribute>();
        var parts = (version?.InformationalVersion ?? "unknown").Split('+');
        return parts is [var release, { Length: > CommitLength } commit]
            ? $"{release}+{commit[..CommitLength]}"
            : parts[0];
    }
}

/// <summary>Figures about one thing.</summary>
/// <param name="Title">That thing.</param>
/// <param name="Figures">The figures.</param>
internal sealed record OperatingGroup(string Title, ImmutableArray<OperatingFigure> Figures);

/// <summary>A figure with its name.</summary>
/// <param name="Name">What it counts.</param>
/// <param name="Value">The figure, with its unit.</param>
/// <param name="NeedsCare">Whether somebody should look into it.</param>
/// <param name="Help">The page that says what to do, or null.</param>
internal sealed record OperatingFigure(string Name, string Value, bool NeedsCare = false, string? Help = null);
