using Interview.Data.Upgrades;
using Microsoft.EntityFrameworkCore;
using Microsoft.Extensions.DependencyInjection;

namespace Interview.Data.Tests.Databases;

/// <summary>Runs upgrade steps on rows that a test has stored as an earlier release did.</summary>
internal static class UpgradeSteps
{
    /// <summary>Runs a step, whether or not the database has had it.</summary>
    public static async Task RunUpgradeStep<TStep>(this Database database)
        where TStep : IUpgradeStep
    {
        await using var db = database.Context();
        await ActivatorUtilities.CreateInstance<TStep>(database.Services)
            .Run(db, TestContext.Current.CancellationToken);
    }

    /// <summary>Makes a step due at the next start.</summary>
    public static async Task ForgetUpgradeStep<TStep>(this Database database)
        where TStep : IUpgradeStep
    {
        var number = UpgradeRunner.Steps.Single(step => step.Type == typeof(TStep)).Number;
        await using var db = database.Context();
        await db.AppliedUpgrades.Where(row => row.Step == number)
            .ExecuteDeleteAsync(TestContext.Current.CancellationToken);
    }
}
