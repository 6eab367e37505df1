using System.Buffers.Binary;
using Interview.Data.Model;
using Microsoft.EntityFrameworkCore;

namespace Interview.Data.Hiring;

/// <summary>The context for a member's authorized read or write in a team.</summary>
internal sealed record TeamContext(InterviewDb Db, Guid User, Guid TeamId, TeamRole Role, DateTimeOffset Now)
{
    private Guid? _lastEntry;

    /// <summary>The assessments that the member is restricted to, or null for all, plus the team's questions.</summary>
    public IReadOnlyList<Guid>? VisibleAssessments { get; init; }

    /// <summary>Determines whether the member has access to one of the team's assessments.</summary>
    public bool CanSee(Guid assessment) => VisibleAssessments is null || VisibleAssessments.Contains(assessment);

    /// <summary>Locks the team, blocking membership changes until the transaction ends.</summary>
    public Task Lock() => Lock(Db, TeamId);

    /// <summary>Logs the action in the same transaction and saves all pending changes.</summary>
    /// <param name="subject">The ID of the action's target.</param>
    /// <param name="detail">
    /// A description of the change. It must not include a person's name, which would outlive their data.
    /// </param>
    public Task WriteAuditEntry(TeamAction action, Guid subject, string detail = "") =>
        WriteAuditEntry(action, subject, new AuditDetails { Detail = detail });

    /// <summary>Logs the action, including what changed and why, and saves all pending changes.</summary>
    public async Task WriteAuditEntry(TeamAction action, Guid subject, AuditDetails details)
    {
        if (details.Assessment is null)
        {
            var (assessment, number) = await ResolveSubject(subject);
            details = details with { Assessment = assessment, Candidate = number };
        }
        else if (details.Candidate is null)
        {
            var (_, number) = await ResolveSubject(subject);
            details = details with { Candidate = number };
        }

        AddAuditEntry(action, subject, details);
        await Db.SaveChangesAsync();
    }

    /// <summary>Adds an entry whose assessment and candidate are already known. The caller saves it.</summary>
    public void AddAuditEntry(TeamAction action, Guid subject, AuditDetails details) =>
        Db.AuditEntries.Add(new AuditEntryRow
        {
            TeamId = TeamId,
            Id = CreateEntryId(),
            At = Now,
            By = User,
            Action = action,
            Subject = subject,
            Detail = details.Detail,
            AssessmentId = details.Assessment,
            CandidateNumber = details.Candidate,
            Before = details.Before,
            After = details.After,
            Reason = details.Reason,
            Affected = details.Affected,
        });

    /// <summary>Returns a context for the app's own work on a candidate, or null if they're gone.</summary>
    internal static async Task<TeamContext?> FindForCandidate(InterviewDb db, Guid candidate, DateTimeOffset now)
    {
        var team = await (
            from row in db.Candidates
            where row.Id == candidate
            join assessment in db.Assessments on row.AssessmentId equals assessment.Id
            select (Guid?)assessment.TeamId).SingleOrDefaultAsync();
        return team is null ? null : new TeamContext(db, Guid.Empty, team.Value, TeamRole.Viewer, now);
    }

    /// <summary>Locks the team, blocking membership changes until the transaction ends.</summary>
    internal static Task Lock(InterviewDb db, Guid teamId) => db.Teams
        .Where(row => row.Id == teamId)
        .ExecuteUpdateAsync(rows => rows.SetProperty(row => row.Name, row => row.Name));

    /// <summary>IDs with the same timestamp are unordered, so each later entry gets the previous ID plus 1.</summary>
    private Guid CreateEntryId()
    {
        var bytes = (_lastEntry ?? Guid.CreateVersion7(Now)).ToByteArray(bigEndian: true);
        BinaryPrimitives.WriteUInt128BigEndian(bytes, BinaryPrimitives.ReadUInt128BigEndian(bytes) + 1);
        _lastEntry = new Guid(bytes, bigEndian: true);
        return _lastEntry.Value;
    }

    /// <summary>Returns the assessment and candidate that an ID refers to, if any.</summary>
    private async Task<(Guid? Assessment, int? Number)> ResolveSubject(Guid subject)
    {
        var candidate = await Db.Candidates
            .Where(row => row.Id == subject).Select(row => new { row.AssessmentId, row.Number }).SingleOrDefaultAsync();
        if (candidate is not null)
        {
            return (candidate.AssessmentId, candidate.Number);
        }

        var isAssessment = await Db.Assessments.AnyAsync(row => row.Id == subject);
        return (isAssessment ? subject : null, null);
    }
}
