using System.Security.Cryptography;
using Interview.Data.Model;
using Interview.Data.Writing;
using Microsoft.EntityFrameworkCore;

namespace Interview.Data.Plans;

/// <summary>Manages the secret keys that let calendar clients read a study plan without signing in.</summary>
public sealed class PlanCalendars(ITransactionRunner transactions, IDbContextFactory<InterviewDb> contexts)
{
    /// <summary>Returns a learner's calendar key, or null if they've never started a plan.</summary>
    public async Task<string?> FindKey(Guid user, CancellationToken cancel = default)
    {
        await using var db = await contexts.CreateDbContextAsync(cancel);
        return await db.StudyPlans
            .Where(plan => plan.UserId == user)
            .Select(plan => plan.CalendarKey)
            .SingleOrDefaultAsync(cancel);
    }

    /// <summary>
    /// Returns the learner who owns a calendar key, or null if the key is unknown or no longer valid.
    /// </summary>
    public async Task<Guid?> FindOwner(string key, CancellationToken cancel = default)
    {
        await using var db = await contexts.CreateDbContextAsync(cancel);
        return await db.StudyPlans
            .Where(plan => plan.CalendarKey == key)
            .Where(plan => !db.Accounts.Any(account => account.Id == plan.UserId && account.BlockedAt != null))
            .Select(plan => (Guid?)plan.UserId)
            .SingleOrDefaultAsync(cancel);
    }

    /// <summary>Rotates a learner's calendar key. The old key stops working.</summary>
    public Task Renew(Guid user, CancellationToken cancel = default)
    {
        var key = GenerateKey();
        return transactions.RunForLearner(
            user,
            db => db.StudyPlans
                .Where(plan => plan.UserId == user)
                .ExecuteUpdateAsync(plans => plans.SetProperty(plan => plan.CalendarKey, key)),
            cancel);
    }

    /// <summary>Generates 128 random bits, so the key can't be guessed.</summary>
    internal static string GenerateKey() => Convert.ToHexStringLower(RandomNumberGenerator.GetBytes(16));
}
