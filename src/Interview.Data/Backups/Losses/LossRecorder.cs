using Interview.Data.Hiring;
using Interview.Data.Hiring.Assessing;
using Interview.Data.Model;

namespace Interview.Data.Backups.Losses;

/// <summary>Logs a restore and its losses for each team, and withdraws the invitations of lost attempts.</summary>
/// <param name="oldTeams">The teams in the replaced database. Empty if it couldn't be read.</param>
/// <param name="time">The clock for the entries' timestamps.</param>
internal sealed class LossRecorder(Dictionary<Guid, TeamSnapshot> oldTeams, TimeProvider time)
{
    /// <summary>The first data format whose releases can read the audit actions that log losses.</summary>
    private const int LossActionsDataFormat = 5;

    /// <summary>One line for each loss, even if it couldn't be logged.</summary>
    public List<string> Losses { get; } = [];

    public List<string> Warnings { get; } = [];

    /// <summary>Logs the losses. Call it after the revocations, which can restore links and aren't losses.</summary>
    public async Task Record(InterviewDb db)
    {
        var now = time.GetNow();
        var teams = await TeamSnapshot.ReadAll(db);
        var (entries, withdrawals) = Compare(teams, now);

        // The restore may be a rollback, and releases before data format 5 fail on the actions that log losses.
        var isEarlierRelease = !await db.HasDataFormat(LossActionsDataFormat);
        foreach (var loss in withdrawals)
        {
            var context = new TeamContext(db, Guid.Empty, loss.TeamId, TeamRole.Owner, now);
            await InvitationStore.Apply(context, loss.Subject, invitation => invitation.Replay(loss, linkHash: null));
            if (isEarlierRelease)
            {
                var details = new AuditDetails { Reason = "Their attempt was lost when a backup was restored." };
                await context.WriteAuditEntry(TeamAction.WithdrewCandidate, loss.Subject, details);
            }
        }

        if (!isEarlierRelease)
        {
            db.AuditEntries.AddRange(entries);
            db.AuditEntries.AddRange(teams.Keys.Select(CreateRestoreEntry));
        }
        else if (teams.Count > 0)
        {
            Warnings.Add("The backup is from an earlier release, so audit logs show only the withdrawn invitations. "
                + "Tell each team about the restore and its other losses.");
        }
    }

    private (List<AuditEntryRow> Entries, List<AuditEntryRow> Withdrawals) Compare(
        Dictionary<Guid, TeamSnapshot> teams, DateTimeOffset now)
    {
        Warnings.AddRange(teams.Keys.Except(oldTeams.Keys).Select(id =>
            $"Couldn't find team {id} in the old database, so its losses are unknown. It may have been deleted, "
                + "and candidates who started after the backup can start again."));
        Losses.AddRange(oldTeams.Keys.Except(teams.Keys).Select(id => $"team {id}"));

        var allEntries = new List<AuditEntryRow>();
        var withdrawals = new List<AuditEntryRow>();
        foreach (var (id, oldTeam) in oldTeams)
        {
            var losses = new TeamLosses(oldTeam, teams.GetValueOrDefault(id, TeamSnapshot.Empty), now);
            var entries = losses.ListEntries();
            Losses.AddRange(
                entries.Where(entry => entry.Action != TeamAction.RestoredBackup).Select(TeamLosses.Describe));
            if (teams.ContainsKey(id))
            {
                allEntries.AddRange(entries);
                withdrawals.AddRange(entries.Where(losses.NeedsWithdrawal));
            }
        }

        return (allEntries, withdrawals);
    }

    private AuditEntryRow CreateRestoreEntry(Guid teamId) => new()
    {
        TeamId = teamId,
        Id = Guid.CreateVersion7(time.GetNow()),
        At = time.GetNow(),
        By = Guid.Empty,
        Action = TeamAction.RestoredBackup,
        Subject = teamId,
        Detail = oldTeams.ContainsKey(teamId) ? "" : "unknown",
    };
}
