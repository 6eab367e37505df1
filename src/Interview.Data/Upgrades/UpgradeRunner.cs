using Interview.Data.Model;
using Microsoft.EntityFrameworkCore;
using Microsoft.Extensions.DependencyInjection;

namespace Interview.Data.Upgrades;

/// <summary>Runs each upgrade step that a database hasn't had yet, in order.</summary>
internal sealed class UpgradeRunner(IServiceProvider services)
{
    /// <summary>Databases store these numbers, so a released step keeps its own.</summary>
    private static readonly (int Number, Type Type)[] Steps =
    [
    ];

    /// <summary>Records every step as done, because a new database has nothing to convert.</summary>
    public static async Task SkipAll(InterviewDb db, CancellationToken cancel)
    {
        foreach (var (number, _) in await ListPending(db, cancel))
        {
            await Record(db, number, cancel);
        }
    }

    public async Task RunPending(InterviewDb db, CancellationToken cancel)
    {
        foreach (var (number, type) in await ListPending(db, cancel))
        {
            // A step is created only when it's due, because some of them wait for the content to load.
            var step = (IUpgradeStep)ActivatorUtilities.CreateInstance(services, type);
            await step.Run(db, cancel);
            await Record(db, number, cancel);
        }
    }

    private static async Task<List<(int Number, Type Type)>> ListPending(InterviewDb db, CancellationToken cancel)
    {
        var applied = await db.AppliedUpgrades.Select(row => row.Step).ToHashSetAsync(cancel);
        return [.. Steps.Where(step => !applied.Contains(step.Number))];
    }

    private static async Task Record(InterviewDb db, int number, CancellationToken cancel)
    {
        db.AppliedUpgrades.Add(new AppliedUpgradeRow { Step = number });
        await db.SaveChangesAsync(cancel);
        db.ChangeTracker.Clear();
    }
}
