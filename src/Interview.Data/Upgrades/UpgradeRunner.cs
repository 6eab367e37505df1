using Interview.Data.Model;
using Interview.Data.Startup;
using Interview.Data.Upgrades.FrozenReports;
using Microsoft.EntityFrameworkCore;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Logging;

namespace Interview.Data.Upgrades;

/// <summary>Runs each upgrade step that a database hasn't had yet, in order.</summary>
internal sealed partial class UpgradeRunner(IServiceProvider services, ILogger<UpgradeRunner> log)
{
    /// <summary>Databases store these numbers, so a released step keeps its own.</summary>
    public static readonly IReadOnlyList<(int Number, Type Type)> Steps =
    [
        (1, typeof(Step01NumericAnswers)),
        (2, typeof(Step02ShortMockDrafts)),
        (3, typeof(Step03InterviewPanels)),
        (4, typeof(Step04InterviewDecisions)),
        (5, typeof(Step05SwappedAnswers)),
        (6, typeof(Step06TrackerDecisions)),
        (7, typeof(Step07TrackerGroups)),
        (8, typeof(Step08PlanEntries)),
        (9, typeof(Step09Corrections)),
        (10, typeof(Step10MockSnapshots)),
        (11, typeof(Step11FrozenReports)),
        (12, typeof(Step12CandidateRooms)),
        (13, typeof(Step13ShortMockReports)),
        (14, typeof(Step14QueuedEmails)),
        (15, typeof(Step15EmptyScorecards)),
        (16, typeof(Step16LastSeenTimes)),
        (17, typeof(Step17DrawingHashes)),
    ];

    public async Task RunPending(InterviewDb db, CancellationToken cancel)
    {
        var applied = await db.AppliedUpgrades.Select(row => row.Step).ToHashSetAsync(cancel);
        var pending = Steps.Where(step => !applied.Contains(step.Number)).ToList();
        if (pending.Count == 0)
        {
            return;
        }

        // A new database has nothing to convert.
        if (await DatabaseOrigin.IsUnused(db))
        {
            await Record(db, pending.Select(step => step.Number), cancel);
            return;
        }

        foreach (var (number, type) in pending)
        {
            LogRunning(type.Name);

            // A step is created only when it's due, because some of them wait for the content to load.
            var step = (IUpgradeStep)ActivatorUtilities.CreateInstance(services, type);
            await step.Run(db, cancel);
            await Record(db, [number], cancel);
        }
    }

    private static async Task Record(InterviewDb db, IEnumerable<int> numbers, CancellationToken cancel)
    {
        db.AppliedUpgrades.AddRange(numbers.Select(number => new AppliedUpgradeRow { Step = number }));
        await db.SaveChangesAsync(cancel);
        db.ChangeTracker.Clear();
    }

    [LoggerMessage(LogLevel.Information, "Upgrading the stored data: {Step}.", EventName = "UpgradeStepStarted")]
    private partial void LogRunning(string step);
}
