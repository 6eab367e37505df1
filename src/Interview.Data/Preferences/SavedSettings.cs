using Interview.Data.Model;
using Interview.Data.Writing;
using Microsoft.EntityFrameworkCore;

namespace Interview.Data.Preferences;

/// <summary>Stores settings for learners, with or without an account.</summary>
public sealed class SavedSettings(ITransactionRunner transactions, IDbContextFactory<InterviewDb> contexts)
{
    // Compiled, since every page of a learner asks for it.
    private readonly Func<InterviewDb, Guid, CancellationToken, Task<SettingsRow?>> _find = EF.CompileAsyncQuery(
        (InterviewDb db, Guid user, CancellationToken _) => db.Settings.SingleOrDefault(row => row.UserId == user));

    /// <summary>Returns a learner's settings, or the defaults if they haven't saved any.</summary>
    /// <param name="user">The learner's ID, or null if no learner exists yet.</param>
    public async Task<LearnerSettings> Get(Guid? user, CancellationToken cancel = default)
    {
        if (user is null)
        {
            return LearnerSettings.Default;
        }

        var (settings, _) = await Load(user.Value, cancel);
        return settings;
    }

    /// <summary>Saves a learner's settings, replacing all previous values.</summary>
    /// <param name="user">The learner, who must exist.</param>
    public Task Save(Guid user, LearnerSettings settings, CancellationToken cancel = default) =>
        transactions.Run(db => SaveRow(db, new SettingsRow { UserId = user, Settings = settings }), cancel);

    /// <summary>Loads a learner's settings and time zone history.</summary>
    public async Task<(LearnerSettings Settings, LearnerDays Days)> Load(Guid user, CancellationToken cancel = default)
    {
        await using var db = await contexts.CreateDbContextAsync(cancel);
        var saved = await _find(db, user, cancel);
        return (saved?.Settings ?? LearnerSettings.Default, LearnerDays.Parse(saved?.Zones));
    }

    /// <summary>Adds a learner's current time zone to their history, if it has changed.</summary>
    /// <param name="zone">The name of the time zone.</param>
    public Task RecordTimeZone(Guid user, string zone, DateTimeOffset now, CancellationToken cancel = default) =>
        transactions.Run(db => SaveZone(db, user, zone, now), cancel);

    private static async Task<int> SaveZone(InterviewDb db, Guid user, string zone, DateTimeOffset now)
    {
        await db.LockUser(user);
        var row = await db.Settings.SingleOrDefaultAsync(stored => stored.UserId == user);
        var zones = LearnerDays.AppendZoneChange(row?.Zones, zone, now);
        if (zones is null || !await db.Users.AnyAsync(stored => stored.Id == user))
        {
            return 0;
        }

        if (row is not null)
        {
            return await db.Settings
                .Where(stored => stored.UserId == user)
                .ExecuteUpdateAsync(rows => rows.SetProperty(stored => stored.Zones, zones));
        }

        db.Settings.Add(new SettingsRow { UserId = user, Settings = LearnerSettings.Default, Zones = zones });
        return await db.SaveChangesAsync();
    }

    private static async Task<int> SaveRow(InterviewDb db, SettingsRow row)
    {
        await db.LockUser(row.UserId);
        var isStored = await db.Settings.AnyAsync(stored => stored.UserId == row.UserId);
        db.Entry(row).State = isStored ? EntityState.Modified : EntityState.Added;
        db.Entry(row).Property(stored => stored.RemindedAt).IsModified = false;
        db.Entry(row).Property(stored => stored.Zones).IsModified = false;
        return await db.SaveChangesAsync();
    }
}
