using Interview.Data.Hiring;
using Interview.Data.Model;

namespace Interview.Data.Backups.Losses;

/// <summary>Compares a team before and after a restore, and describes each loss as an audit entry.</summary>
internal sealed class TeamLosses(TeamSnapshot old, TeamSnapshot restored, DateTimeOffset now)
{
    private const string StartedDetail = "started";

    /// <summary>A restore can't undo these, or their effects are handled for each candidate.</summary>
    private static readonly HashSet<TeamAction> IgnoredActions =
    [
        TeamAction.Downloaded, TeamAction.DownloadedFile, TeamAction.EmailedInvitations, TeamAction.EmailedSample,
        TeamAction.EmailedDecisions,
        TeamAction.InvitedCandidates,
        TeamAction.WithdrewApplication,
        TeamAction.DeletedOnDate,
    ];

    /// <summary>Describes a loss for the operator, with IDs instead of names.</summary>
    public static string Describe(AuditEntryRow loss)
    {
        var subject = loss.CandidateNumber is { } number ? $"candidate {number} ({loss.Subject})" : $"{loss.Subject}";
        var what = loss.Action switch
        {
            TeamAction.LostInvitation when loss.Detail == StartedDetail => "the invitation and attempt of",
            TeamAction.LostInvitation => "the invitation of",
            TeamAction.LostAttempt => "the attempt of",
            TeamAction.LostAnswers => "the latest answers of",
            _ => $"{loss.Detail.Split(':')[0]} for",
        };
        return $"{what} {subject} in team {loss.TeamId}";
    }

    /// <summary>
    /// Returns the entries to add to the restored log, including those of earlier restores that still apply.
    /// </summary>
    public List<AuditEntryRow> ListEntries() =>
    [
        .. ListCandidateLosses(),
        .. old.Log.ExceptBy(restored.Log.Select(entry => entry.Id), entry => entry.Id)
            .Select(ConvertMissingEntry)
            .OfType<AuditEntryRow>(),
    ];

    /// <summary>Determines whether a link would allow a second attempt that the team hasn't granted.</summary>
    public bool NeedsWithdrawal(AuditEntryRow loss)
    {
        var wasGrantedAttempt = old.Candidates.GetValueOrDefault(loss.Subject) is { HasStarted: false, HasLink: true };
        return loss.Action == TeamAction.LostAttempt && HasNoAttempt(loss.Subject) && !wasGrantedAttempt;
    }

    /// <summary>Keeps the ID, so a later restore finds the original. Drops the reason, which may hold a name.</summary>
    private static AuditEntryRow Copy(AuditEntryRow entry, TeamAction action, string detail) => new()
    {
        TeamId = entry.TeamId,
        Id = entry.Id,
        At = entry.At,
        By = entry.By,
        Action = action,
        Subject = entry.Subject,
        Detail = detail,
        AssessmentId = entry.AssessmentId,
        CandidateNumber = entry.CandidateNumber,
        Before = entry.Before,
        After = entry.After,
    };

    private IEnumerable<AuditEntryRow> ListCandidateLosses()
    {
        // The backup may be the newer copy, and lack a candidate on purpose.
        var deleted = restored.Log.ExceptBy(old.Log.Select(entry => entry.Id), entry => entry.Id)
            .Where(entry => entry.Action is TeamAction.DeletedCandidate or TeamAction.DeletedOnDate)
            .Select(entry => entry.Subject)
            .ToHashSet();
        return
            from candidate in old.Candidates.Values
            let loss = candidate.FindLoss(restored.Candidates.GetValueOrDefault(candidate.Id))
            where loss is not null && !deleted.Overlaps([candidate.Id, candidate.AssessmentId])
            select new AuditEntryRow
            {
                TeamId = candidate.TeamId,
                Id = Guid.CreateVersion7(now),
                At = now,
                By = Guid.Empty,
                Action = loss.Value,
                Subject = candidate.Id,
                Detail = loss == TeamAction.LostInvitation && candidate.HasStarted ? StartedDetail : "",
                AssessmentId = candidate.AssessmentId,
                CandidateNumber = candidate.Number,
            };
    }

    private AuditEntryRow? ConvertMissingEntry(AuditEntryRow entry)
    {
        if (entry.Action is TeamAction.RestoredBackup or TeamAction.LostChange)
        {
            return entry;
        }

        if (entry.Action == TeamAction.LostInvitation && entry.Detail == StartedDetail && HasNoAttempt(entry.Subject))
        {
            return Copy(entry, TeamAction.LostAttempt, detail: "");
        }

        if (entry.Action is TeamAction.LostInvitation or TeamAction.LostAttempt or TeamAction.LostAnswers)
        {
            return IsRecovered(entry) ? null : entry;
        }

        if (IgnoredActions.Contains(entry.Action))
        {
            return null;
        }

        return Copy(entry, TeamAction.LostChange, $"{entry.Action}:{entry.Detail}");
    }

    private bool HasNoAttempt(Guid candidateId) =>
        restored.Candidates.GetValueOrDefault(candidateId) is { HasStarted: false };

    /// <summary>Determines whether this backup has candidate progress that an earlier restore lost.</summary>
    private bool IsRecovered(AuditEntryRow loss) =>
        restored.Candidates.TryGetValue(loss.Subject, out var candidate)
        && candidate.FindLoss(old.Candidates.GetValueOrDefault(loss.Subject)) is not null;
}
