using System.Diagnostics.CodeAnalysis;
using Interview.Data.Emails;
using Interview.Data.Model;

namespace Interview.Data.Hiring.Assessing;

/// <summary>A candidate's row, joined with the data that determines the invitation's status.</summary>
internal sealed class InvitationRecord
{
    public required CandidateRow Row { get; init; }

    public required SessionRow? Session { get; init; }

    /// <summary>The earlier of the invitation's own deadline and the assessment's closing time.</summary>
    public required DateTimeOffset Deadline { get; init; }

    public required InvitationStatus Status { get; init; }

    /// <summary>Computes <see cref="Invitation.Status"/> as a SQL CASE, so that callers can filter by it.</summary>
    [SuppressMessage("Roslynator", "RCS1238", Justification = "EF Core translates only ?: to a CASE.")]
    public static IQueryable<InvitationRecord> Query(
        InterviewDb db, IQueryable<CandidateRow> candidates, DateTimeOffset now) =>
        from row in candidates
        join assessment in db.Assessments on row.AssessmentId equals assessment.Id
        from session in db.Sessions.Where(session => session.Id == row.SessionId).DefaultIfEmpty()
        let deadline = row.Deadline < assessment.Terms.ClosesAt ? row.Deadline.Value : assessment.Terms.ClosesAt
        let hasEmailFailed = row.EmailState == EmailState.Refused
            || row.EmailState == EmailState.GivenUp
            || row.EmailState == EmailState.NoServer
            || row.EmailState == EmailState.OverLimit
        select new InvitationRecord
        {
            Row = row,
            Session = session,
            Deadline = deadline,
            Status = row.KeyHash == null || row.Name == null ? InvitationStatus.Withdrawn
                : session.FinishedAt != null || session.Deadline <= now ? InvitationStatus.Finished
                : row.SessionId != null ? InvitationStatus.Started
                : deadline <= now ? InvitationStatus.Expired
                : hasEmailFailed ? InvitationStatus.Undelivered
                : InvitationStatus.Invited,
        };

    public Candidate ToCandidate(DateTimeOffset now) => new(
        Row.Id,
        Row.Number,
        Row.Name,
        Row.Email,
        Row.ExtraMinutes,
        IsWithdrawn: Row.KeyHash is null,
        Session?.StartedAt,
        Session?.EndedAt(now),
        Row.EmailState)
    {
        Status = Status,
        Deadline = Deadline,
        AttemptDeadline = Session?.Deadline,
        ReopenedMinutes = Row.ReopenedMinutes,
        IsColleague = Row.IsColleague,
        HasUnprovenEmail = Row.HasUnprovenEmail,
        ExternalId = Row.ExternalId,
    };
}
