using Interview.Data.Model;
using Microsoft.EntityFrameworkCore;

namespace Interview.Data.Upgrades;

/// <summary>Gives accounts the time when they were last seen. Formats 1 and 2 stored it only on sign-ins.</summary>
internal sealed class Step16LastSeenTimes : IUpgradeStep
{
    public Task Run(InterviewDb db, CancellationToken cancel) =>
        db.Accounts.Where(account => account.SeenAt == null).ExecuteUpdateAsync(
            rows => rows.SetProperty(
                account => account.SeenAt,
                account => db.SignIns.Where(row => row.AccountId == account.Id)
                    .Max(row => (DateTimeOffset?)row.SeenAt)),
            cancel);
}
