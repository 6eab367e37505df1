using Interview.Data.Hiring.Assessing;
using Interview.Data.Hiring.Webhooks;
using Interview.Data.Model;
using Microsoft.EntityFrameworkCore;

namespace Interview.Data.Hiring.Integrations;

/// <summary>Links candidates to their applications in an applicant tracking system.</summary>
public sealed class TrackedCandidates(TeamAuthorizer authorizer)
{
    /// <summary>Finds an application's invitation, and subscribes the tracking system to its updates.</summary>
    /// <remarks>Manually sent invitations also match, so that no one gets a second attempt by accident.</remarks>
    public Task<Tracking?> Link(
        Guid user, Guid teamId, Guid assessment, Application application, CancellationToken cancel = default) =>
        authorizer.WriteOrNull(user, teamId, TeamRight.Curate, async context =>
        {
            if (!await context.QueryAssessment(assessment).AnyAsync())
            {
                return null;
            }

            await context.Lock();
            var invited = await context.Db.QuerySeriesCandidates(assessment)
                .Where(row => row.KeyHash != null && !row.IsColleague)
                .OrderByDescending(row => row.Number)
                .ToListAsync();
            var invitation = invited.Find(row => row.ExternalId == application.Id)
                ?? invited.Find(row => HasSameEmail(row) && !row.HasUnprovenEmail);
            if (invitation is null)
            {
                return new Tracking(TrackingState.NotInvited, Guid.Empty);
            }

            var hasOtherId = invitation.ExternalId is not null && invitation.ExternalId != application.Id;
            var hasOtherTracker = invitation.Tracker is not null && invitation.Tracker != application.Tracker;
            if (hasOtherId || hasOtherTracker)
            {
                return new Tracking(TrackingState.OtherApplication, invitation.Id);
            }

            if (invitation.SessionId is null && !HasSameEmail(invitation))
            {
                return new Tracking(TrackingState.OtherAddress, invitation.Id);
            }

            return await LinkApplication(context, invitation, application);

            bool HasSameEmail(CandidateRow row) => row.HasEmail(application.Email);
        }, cancel);

    /// <summary>Returns a candidate's assessment ID, or null if they aren't found or are a colleague.</summary>
    public Task<Guid?> FindAssessment(
        Guid user, Guid teamId, Guid candidate, CancellationToken cancel = default) =>
        authorizer.Read(user, teamId, TeamRight.Curate, context => context.QueryCandidate(candidate)
            .Where(row => !row.IsColleague)
            .Select(row => (Guid?)row.AssessmentId)
            .SingleOrDefaultAsync(cancel), cancel);

    /// <summary>Stops sending a candidate's updates to the applicant tracking system.</summary>
    public Task<Result<Done>> Unlink(Guid user, Guid teamId, Guid candidate, CancellationToken cancel = default) =>
        authorizer.Write(user, teamId, TeamRight.Curate, async context =>
        {
            var updated = await InvitationStore.ClearTracker(context.QueryCandidate(candidate));
            return updated == 1 ? new Done() : new Refusal.NotFound();
        }, cancel);

    private static async Task<Tracking> LinkApplication(
        TeamContext context, CandidateRow invitation, Application application)
    {
        if (invitation.Tracker != application.Tracker || invitation.TrackerAddress != application.Address)
        {
            var candidateQuery = context.QueryCandidate(invitation.Id);
            await InvitationStore.SetTracker(candidateQuery, application);
            await FinalResultPublisher.FlagCandidate(context, invitation.Id);
            await context.WriteAuditEntry(TeamAction.TrackedCandidate, invitation.Id, $"{application.Tracker}");
            var linked = await candidateQuery.SingleAsync();
            var hasProgressToReport =
                linked.NotifiedResult is not null || linked.PublishedStatus != InvitationStatus.Invited;
            if (hasProgressToReport)
            {
                var type = linked.NotifiedResult is null ? WebhookEvents.InvitationUpdated : WebhookEvents.ResultFinal;
                await WebhookEvents.NotifyTracker(context.Db, type, linked, context.Now);
            }
        }

        return new Tracking(TrackingState.Followed, invitation.Id);
    }
}

/// <summary>A person's application for a job, in an applicant tracking system.</summary>
/// <param name="Id">The application's ID in the tracking system.</param>
/// <param name="Email">The person's address.</param>
/// <param name="Address">The tracking system's callback URL, if it provided one.</param>
public sealed record Application(Tracker Tracker, string Id, string Email, string? Address);

/// <summary>The result of linking a job application to an invitation.</summary>
/// <param name="State">Whether the invitation was linked and, if not, why.</param>
/// <param name="Candidate">The candidate's id; empty where there is none.</param>
public sealed record Tracking(TrackingState State, Guid Candidate);

/// <summary>The outcome of linking an applicant tracking system to an invitation.</summary>
public enum TrackingState
{
    /// <summary>The invitation is linked, and the system receives its updates.</summary>
    Followed,

    /// <summary>There is no invitation yet.</summary>
    NotInvited,

    /// <summary>The invitation went to another address, and wasn't used.</summary>
    OtherAddress,

    /// <summary>The person is invited for another application.</summary>
    OtherApplication,
}
