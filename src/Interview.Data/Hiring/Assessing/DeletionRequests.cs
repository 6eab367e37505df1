using Interview.Data.Hiring.Messages;
using Interview.Data.Writing;
using Microsoft.EntityFrameworkCore;

namespace Interview.Data.Hiring.Assessing;

/// <summary>Tracks candidates' requests that a team delete their data.</summary>
/// <remarks>A request is open until <see cref="CandidateData"/> deletes the candidate.</remarks>
public sealed class DeletionRequests(ITransactionRunner transactions, TimeProvider time, TeamAuthorizer authorizer)
{
    /// <summary>Records a candidate's request to delete their data. The call is idempotent.</summary>
    /// <param name="key">The secret part of the candidate's link.</param>
    /// <param name="cancel">Cancels the wait. A queued write still commits.</param>
    public Task<Result<Done>> Submit(string key, CancellationToken cancel = default) => transactions.Run(
        async db =>
        {
            var now = time.GetNow();
            var result = await InvitationStore.Apply(
                db, db.QueryCandidateByLink(key), now, invitation => invitation.RequestDeletion());

            // A repeated request adds no audit entry, and notifies no one.
            if (result is Invitation { AuditEntries.IsEmpty: false } changed)
            {
                var candidate = changed.Row;
                var assessment = await db.Assessments.SingleAsync(row => row.Id == candidate.AssessmentId);
                var context = new TeamContext(db, candidate.Id, assessment.TeamId, TeamRole.Viewer, now);
                await TeamNotifications.NotifyOthers(context, NoticeKinds.DeletionAsked, assessment.Id);
                await db.SaveChangesAsync();
            }

            return result.Map(_ => new Done());
        },
        cancel);

    /// <summary>Lists a team's open deletion requests, oldest first.</summary>
    public Task<IReadOnlyList<DeletionRequest>?> ListOpen(
        Guid user, Guid teamId, CancellationToken cancel = default) =>
        authorizer.Read<IReadOnlyList<DeletionRequest>>(user, teamId, TeamRight.Curate, async context =>
            await context.Db.Candidates
                .Where(row => row.DeletionAskedAt != null)
                .Join(
                    context.Db.Assessments.Where(row => row.TeamId == teamId),
                    row => row.AssessmentId,
                    row => row.Id,
                    (row, assessment) => new { Row = row, Assessment = assessment })
                .OrderBy(item => item.Row.DeletionAskedAt)
                .Select(item => new DeletionRequest(
                    item.Row.Id,
                    item.Row.Number,
                    item.Row.Name,
                    item.Assessment.Id,
                    item.Assessment.Terms.Title,
                    item.Row.DeletionAskedAt!.Value)
                {
                    HasUnprovenEmail = item.Row.IsFromOpenLink && !item.Row.IsEmailProven,
                })
                .ToListAsync(cancel), cancel);
}

/// <summary>A candidate's request to have their data deleted.</summary>
/// <param name="Candidate">The candidate's id.</param>
/// <param name="Number">The candidate's number.</param>
/// <param name="Name">The name; null where the candidate has deleted it.</param>
/// <param name="Assessment">The assessment's id.</param>
/// <param name="Title">The assessment's title.</param>
/// <param name="AskedAt">When the request was made.</param>
public sealed record DeletionRequest(
    Guid Candidate, int Number, string? Name, Guid Assessment, string Title, DateTimeOffset AskedAt)
{
    /// <summary>Whether the name and the address were typed into a public link, and may be someone else's.</summary>
    public bool HasUnprovenEmail { get; init; }
}
