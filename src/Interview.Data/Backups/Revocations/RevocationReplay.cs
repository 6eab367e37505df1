using Interview.Data.Backups.Losses;
using Interview.Data.Backups.Messages;
using Interview.Data.Deletions;
using Interview.Data.Model;
using Interview.Data.Startup;
using Microsoft.EntityFrameworkCore;

namespace Interview.Data.Backups.Revocations;

/// <summary>Reads revocations from the database that a restore replaces, and applies them to the backup.</summary>
/// <remarks>
/// A missing row is never treated as a deletion: the old database may be empty, damaged, or older than the backup.
/// Neither database is migrated, so a restore can roll back an upgrade. A change that the backup refuses becomes a
/// warning, but a full disk or a lost connection stops the restore.
/// </remarks>
internal sealed class RevocationReplay
{
    private const string Savepoint = "change";

    private readonly BackupProvider _database;
    private readonly List<Revocation> _revocations = [new("ending all sessions", TryEndSessions)];
    private readonly List<string> _reapplied = [];
    private readonly List<string> _warnings = [];
    private readonly List<string> _subjects = [];
    private readonly HashSet<string> _unreadSubjects = [with(StringComparer.Ordinal)];
    private Dictionary<Guid, TeamSnapshot> _oldTeams = [];
    private DeletionReplay _deletions = DeletionReplay.Empty;
    private MessageSnapshot _oldMessages = MessageSnapshot.Unknown;
    private DatabaseOriginRow? _oldOrigin;
    private bool _wasUnused;

    private RevocationReplay(BackupProvider database)
    {
        _database = database;
    }

    /// <summary>Reads as much as possible. Call it before the restore.</summary>
    public static async Task<RevocationReplay> Read(BackupProvider database)
    {
        var replay = new RevocationReplay(database);
        await replay.Read("teams' members and links", TeamRevocations.Read);
        await replay.Read("passwords and other sign-in methods", CredentialRevocations.Read);
        await replay.Read("links to calendars and mock interviews", LinkRevocations.Read);
        await replay.Read("blocked users and operators", AccountRevocations.Read);
        await replay.ReadSubject(
            "deleted users, candidates, keys, and other records",
            async db => replay._deletions = await DeletionReplay.Read(db));
        await replay.ReadSubject("candidates' attempts", async db => replay._oldTeams = await TeamSnapshot.ReadAll(db));
        await replay.TryRead(async db => replay._oldMessages = await MessageSnapshot.Read(db));
        await replay.TryRead(async db =>
        {
            replay._oldOrigin = await DatabaseOrigin.Find(db);
            replay._wasUnused = await DatabaseOrigin.IsUnused(db);
        });
        return replay;
    }

    /// <summary>Applies the revocations, logs the losses, and settles the outgoing messages.</summary>
    /// <param name="db">The staged backup, in a transaction.</param>
    public async Task<RestoreResult> Apply(InterviewDb db, TimeProvider time, Action<RestoreStep> onStep)
    {
        await WarnAboutUnreadChanges(db);
        var recorder = new LossRecorder(_oldTeams, time);
        await PendingSchema.AddTemporarily(db, async () =>
        {
            var messages = await MessageSettlement.Begin(db, _oldMessages);
            await Reapply(db, _revocations);

            // Deletions come after the changes of members, because deleting a team's only member deletes the team.
            await ReapplyDeletions(db);
            onStep(RestoreStep.Revoked);

            await TryWriteOrWarn(
                db, "withdraw the invitations of lost attempts, or tell teams", () => recorder.Record(db));
            await TryWriteOrWarn(db, "record the time of the restore", () => RestoreLog.Add(db, time.GetNow()));
            onStep(RestoreStep.LossesRecorded);

            if (await messages.Complete(time.GetNow()) is { } warning)
            {
                _warnings.Add(warning);
            }

            onStep(RestoreStep.MessagesSettled);
        });

        var data = await StoredData.Count(db, CancellationToken.None);
        return new RestoreResult(data, _reapplied, [.. _warnings, .. recorder.Warnings]) { Losses = recorder.Losses };
    }

    private static async Task<bool> TryEndSessions(InterviewDb db) => await db.SignIns.ExecuteDeleteAsync() > 0;

    private Task Read(string subject, Func<InterviewDb, Task<List<Revocation>>> read) =>
        ReadSubject(subject, async db => _revocations.AddRange(await read(db)));

    private async Task ReadSubject(string subject, Func<InterviewDb, Task> read)
    {
        _subjects.Add(subject);
        if (!await TryRead(read))
        {
            _unreadSubjects.Add(subject);
        }
    }

    private async Task<bool> TryRead(Func<InterviewDb, Task> read)
    {
        try
        {
            await using var db = _database.Open();
            await read(db);
            return true;
        }
        catch (Exception error) when (error is not OutOfMemoryException)
        {
            // Damaged data can fail in any way, and must never prevent a restore.
            return false;
        }
    }

    private async Task WarnAboutUnreadChanges(InterviewDb restored)
    {
        if (await IsOldDatabaseUnrelated(restored))
        {
            _warnings.Add("The old database was new, and isn't the one that this backup was taken from.");
            _unreadSubjects.UnionWith(_subjects);
            _oldMessages = MessageSnapshot.Unknown;
        }

        foreach (var subject in _subjects.Where(_unreadSubjects.Contains))
        {
            _warnings.Add($"Couldn't read {subject} from the old database. Repeat any changes since the backup.");
        }
    }

    /// <summary>After a lost volume, the app creates a database that knows nothing about the site's past.</summary>
    private async Task<bool> IsOldDatabaseUnrelated(InterviewDb restored)
    {
        if (_oldOrigin is null)
        {
            return _wasUnused;
        }

        var origin = await DatabaseOrigin.Find(restored);
        return origin?.Id != _oldOrigin.Id;
    }

    private async Task ReapplyDeletions(InterviewDb db)
    {
        List<Revocation> missing = [];
        await TryWriteOrWarn(db, "repeat the deletions", async () => missing = await _deletions.ListMissing(db));
        await Reapply(db, missing);
        await TryWriteOrWarn(db, "delete former candidates' mock rooms", () => DeletedRows.DeleteOrphanedRooms(db));

        if (_deletions.NeedsLog && !await db.HasDataFormat(DeletionLog.DataFormat))
        {
            _warnings.Add("The backup is from an earlier release, so it can't keep the deletion log. If you restore "
                + "another backup later, deleted notes, questions, and mock interviews can come back.");
        }
    }

    private async Task Reapply(InterviewDb db, List<Revocation> revocations)
    {
        foreach (var revocation in revocations)
        {
            var wasNecessary = false;
            var isWritten = await TryWriteOrWarn(
                db, $"reapply {revocation.Description}", async () => wasNecessary = await revocation.Apply(db));
            if (isWritten && wasNecessary)
            {
                _reapplied.Add(revocation.Description);
            }
        }
    }

    private async Task<bool> TryWriteOrWarn(InterviewDb db, string action, Func<Task> write)
    {
        var transaction = db.Database.CurrentTransaction!;
        await transaction.CreateSavepointAsync(Savepoint);
        var isWritten = false;
        try
        {
            await write();
            await db.SaveChangesAsync();
            isWritten = true;
        }
        catch (Exception error) when (IsRefusal(error))
        {
            await transaction.RollbackToSavepointAsync(Savepoint);
            _warnings.Add($"Couldn't {action}. {error.GetBaseException().Message.ReplaceLineEndings(" ")}");
        }

        await transaction.ReleaseSavepointAsync(Savepoint);
        db.ChangeTracker.Clear();
        return isWritten;
    }

    private static bool IsRefusal(Exception error) =>
        (error is InvalidOperationException || DatabaseInitializer.FindStorageError(error) is not null)
        && !DatabaseUnavailableException.IsOutage(error);
}
