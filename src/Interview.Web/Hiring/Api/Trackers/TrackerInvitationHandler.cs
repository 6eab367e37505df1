using Interview.Data.Hiring.Api;
using Interview.Data.Hiring.Assessing;
using Interview.Data.Hiring.Integrations;
using Interview.Data.Hiring.Members;
using Interview.Web.Hiring.Inviting;

namespace Interview.Web.Hiring.Api.Trackers;

/// <summary>
/// Invites the candidates that an applicant tracking system sends. A duplicate request creates only one invitation.
/// </summary>
internal sealed class TrackerInvitationHandler(
    TeamStore teams,
    Assessments assessments,
    Candidates candidates,
    TrackedCandidates tracked,
    InvitationSender invitations,
    TimeProvider time)
{
    /// <summary>Recruiters can't see when an assessment closes, so it stops taking candidates a bit earlier.</summary>
    private static readonly TimeSpan MinTimeToStart = TimeSpan.FromHours(1);

    private static readonly TrackerStartResult AlreadyInvited = TrackerStartResult.Reject(
        StatusCodes.Status409Conflict, "This person is already invited to this assessment, for another application.");

    /// <summary>The assessments that can still be started, newest first.</summary>
    public async Task<IEnumerable<Assessment>> ListOpen(CallerIdentity caller, CancellationToken cancel) =>
        (await assessments.ListForTeam(caller.Key, caller.Team, cancel) ?? []).Where(IsAccepting);

    /// <summary>Emails a person their link, unless they have one that works.</summary>
    /// <param name="id">The assessment's id, as the system sent it.</param>
    /// <param name="person">The person, with the id of their application.</param>
    /// <param name="address">The callback URL for the result, if the system sent one.</param>
    public async Task<TrackerStartResult> Start(
        Tracker tracker, string? id, CandidateToInvite person, string? address, HttpContext context)
    {
        var caller = CallerIdentity.Of(context);
        if (!Guid.TryParse(id, out var assessmentId)
            || await assessments.FindCurrent(caller.Key, caller.Team, assessmentId) is not { } found)
        {
            return TrackerStartResult.Reject(StatusCodes.Status404NotFound, "There is no such assessment.");
        }

        if (CandidateValidator.Validate(person, index: 0).FirstOrDefault() is { } error)
        {
            return TrackerStartResult.Reject(StatusCodes.Status400BadRequest, error.Detail);
        }

        var invited = CandidateValidator.ToNewCandidate(person);
        var application = new Application(tracker, invited.ExternalId!, invited.Email, address);
        return await EnsureInvited(found, invited, application, context);
    }

    private bool IsAccepting(Assessment assessment) =>
        assessment is { ReplacedBy: null, IsArchived: false }
        && assessment.Terms.ClosesAt - time.GetUtcNow() > MinTimeToStart;

    private async Task<TrackerStartResult> EnsureInvited(
        Assessment assessment, NewCandidate person, Application application, HttpContext context)
    {
        var (key, team) = CallerIdentity.Of(context);
        var existing = await tracked.Link(key, team, assessment.Id, application);
        var existingCandidate = await candidates.Find(key, team, assessment.Id, existing?.Candidate ?? Guid.Empty);
        if (existing is null || existing.State == TrackingState.OtherApplication)
        {
            return AlreadyInvited;
        }

        var needsNewLink = existingCandidate?.Status is InvitationStatus.Undelivered or InvitationStatus.Expired;
        if (existing.State == TrackingState.Followed && !needsNewLink)
        {
            return new TrackerStartResult(existing.Candidate);
        }

        if (!IsAccepting(assessment))
        {
            return TrackerStartResult.Reject(
                StatusCodes.Status404NotFound, "This assessment is closed, or closes within an hour.");
        }

        if (!invitations.CanSend)
        {
            return TrackerStartResult.RejectUnprocessable("This site doesn't send emails.");
        }

        if (existing.State == TrackingState.Followed)
        {
            return await Resend(assessment, existingCandidate!, context);
        }

        return await Invite(assessment, person, application, existing, context);
    }

    private async Task<TrackerStartResult> Resend(Assessment assessment, Candidate candidate, HttpContext context)
    {
        var (key, teamId) = CallerIdentity.Of(context);
        if (await teams.Find(key, teamId) is not { } team)
        {
            return TrackerStartResult.RejectUnprocessable(new Refusal.NotFound().Message);
        }

        var link = await invitations.Resend(key, team, assessment, candidate, context.Request);
        var reason = link switch
        {
            SentInvitations sent => EmailStatusLabels.DescribeFailure(sent.Emails),
            Refusal refusal => refusal.Message,
        };
        return reason is not null
            ? TrackerStartResult.RejectUnprocessable(reason)
            : new TrackerStartResult(candidate.Id);
    }

    /// <summary>An invitation without an email is withdrawn, as no one would ever see its link.</summary>
    private async Task<TrackerStartResult> Invite(
        Assessment assessment, NewCandidate person, Application application, Tracking existing, HttpContext context)
    {
        var (key, team) = CallerIdentity.Of(context);
        var request = new InvitationRequest([person]) { WantsEmails = true };
        var result = await invitations.Invite(key, team, assessment.Id, request);
        var answer = result is InvitationAnswer accepted ? accepted : null;
        if (answer is { Links: [var link] } && EmailStatusLabels.DescribeFailure(answer.Emails) is { } reason)
        {
            await candidates.Withdraw(key, team, link.Candidate);
            return TrackerStartResult.RejectUnprocessable(reason);
        }

        if (existing.State == TrackingState.OtherAddress && answer is { Links: not null })
        {
            await candidates.Withdraw(key, team, existing.Candidate);
        }

        // If two requests race, only one creates the invitation, and both find it here.
        var tracking = await tracked.Link(key, team, assessment.Id, application);
        return tracking?.State == TrackingState.Followed ? new TrackerStartResult(tracking.Candidate) : AlreadyInvited;
    }
}

/// <summary>The result of a start request.</summary>
/// <param name="Candidate">The candidate's id; empty where it was refused.</param>
/// <param name="Status">The HTTP status.</param>
/// <param name="Problem">Why it was refused, for the recruiter; or null.</param>
internal sealed record TrackerStartResult(Guid Candidate, int Status = StatusCodes.Status200OK, string? Problem = null)
{
    public static TrackerStartResult Reject(int status, string problem) => new(Guid.Empty, status, problem);

    public static TrackerStartResult RejectUnprocessable(string problem) =>
        Reject(StatusCodes.Status422UnprocessableEntity, problem);
}
