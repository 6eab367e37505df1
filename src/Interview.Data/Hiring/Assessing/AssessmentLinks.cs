using Interview.Data.Hiring.People;
using Interview.Data.Model;
using Interview.Data.Outages;
using Interview.Data.Writing;
using Microsoft.EntityFrameworkCore;

namespace Interview.Data.Hiring.Assessing;

/// <summary>Finds the assessment behind a candidate's link.</summary>
public sealed class AssessmentLinks(
    ITransactionRunner transactions,
    IDbContextFactory<InterviewDb> contexts,
    SiteHeartbeat heartbeat,
    TimeProvider time)
{
    /// <summary>
    /// Returns the assessment details for a link, or null if it's invalid. Doesn't start the attempt.
    /// </summary>
    /// <param name="key">The secret part of the link.</param>
    /// <param name="browser">The browser's learner ID, or null if no learner exists yet.</param>
    public async Task<AssessmentOffer?> Open(string key, Guid? browser, CancellationToken cancel = default)
    {
        var hash = LinkKey.Hash(key);
        var now = time.GetNow();
        await using var db = await contexts.CreateDbContextAsync(cancel);
        var candidate = await db.Candidates.SingleOrDefaultAsync(row => row.KeyHash == hash, cancel);
        var assessment = await QueryLinkedAssessment(db, candidate, hash).SingleOrDefaultAsync(cancel);
        if (assessment is null)
        {
            return null;
        }

        var sessionId = candidate?.SessionId;
        await heartbeat.ConfirmDeadline(sessionId, cancel);
        var session = await db.Sessions.SingleOrDefaultAsync(row => row.Id == sessionId, cancel);
        var team = await db.Teams.SingleAsync(row => row.Id == assessment.TeamId, cancel);
        var set = await TeamQueries.LoadSet(db, assessment, cancel);
        var deadline = candidate is null ? assessment.Terms.ComputeDeadline(now) : candidate.Deadline;
        return new AssessmentOffer(
            candidate?.Id,
            team.Name,
            assessment.Terms,
            assessment.Terms.Minutes + (candidate?.ExtraMinutes ?? 0),
            set.Definition.Questions,
            GetState(assessment.Terms, candidate, session, browser, now))
        {
            Deadline = assessment.Terms.ClampDeadline(deadline),
            Person = candidate is { Name: { } name, Email: { } email } ? new NewCandidate(name, email) : null,
            ReopenedMinutes = candidate?.ReopenedMinutes,
            Kinds = set.ListKinds(),
            DeletionAskedAt = candidate?.DeletionAskedAt,
            InterviewDecisions = await DecisionNotice.LoadForInterviews(db, candidate, cancel),
            Decision = DecisionNotice.FromTest(candidate),
        };
    }

    /// <summary>
    /// Issues a personal link to someone who signs up through the public link. Signing up again with the same email in
    /// the same browser replaces that link.
    /// </summary>
    /// <returns>The secret part of the new link.</returns>
    public Task<Result<string>> Enroll(
        string openKey, Guid browser, string name, string email, CancellationToken cancel = default) =>
        transactions.Run<Result<string>>(async db =>
        {
            var hash = LinkKey.Hash(openKey);
            var now = time.GetNow();
            var person = new NewCandidate(name, email);
            if (!Candidates.IsValid(person))
            {
                return new TeamRefusal.InvalidPerson();
            }

            var linked = db.Assessments.Where(row => row.OpenKeyHash == hash);
            var assessmentId = await linked.Select(row => row.Id).SingleOrDefaultAsync();
            var number = await TeamQueries.ReserveNextNumber(db, assessmentId);

            // Reserving a number locks the assessment. Read it now, so a change of terms can't miss this invitation.
            var assessment = await linked.SingleOrDefaultAsync();
            if (assessment is null)
            {
                return new Refusal.NotFound();
            }

            if (!assessment.Terms.IsOpenAt(now))
            {
                return new TeamRefusal.NotOpen();
            }

            return await IssueLink(db, assessment, number, person, browser, now);
        }, cancel);

    private static IQueryable<AssessmentRow> QueryLinkedAssessment(InterviewDb db, CandidateRow? candidate, string hash)
    {
        if (candidate is null)
        {
            return db.Assessments.Where(row => row.OpenKeyHash == hash);
        }

        return db.Assessments.Where(row => row.Id == candidate.AssessmentId);
    }

    private static AttemptState GetState(
        AssessmentTerms terms, CandidateRow? candidate, SessionRow? session, Guid? browser, DateTimeOffset now)
    {
        if (candidate is { Name: null })
        {
            return AttemptState.Withdrawn;
        }

        if (session is null)
        {
            return terms.IsOpenAt(now, candidate?.Deadline) ? AttemptState.Ready : AttemptState.Shut;
        }

        if (session.EndedAt(now) is not null)
        {
            return candidate?.ReopenedMinutes is null ? AttemptState.Over : AttemptState.Reopened;
        }

        return candidate?.BrowserId == browser ? AttemptState.Here : AttemptState.Elsewhere;
    }

    /// <summary>
    /// Issues a link. An email address can sign up twice, because a refusal would reveal who has applied.
    /// </summary>
    private static async Task<Result<string>> IssueLink(
        InterviewDb db, AssessmentRow assessment, int number, NewCandidate person, Guid browser, DateTimeOffset now)
    {
        var key = LinkKey.Generate();
        var invited = db.QuerySeriesCandidates(assessment.Id);
        if (await FindEarlierInvitation(invited, browser, person.Email) is { } id)
        {
            var result = await InvitationStore.Apply(
                db, invited.Where(row => row.Id == id), now, invitation => invitation.EnrollAgain(key, browser));
            return result.Map(_ => key);
        }

        if (await db.IsSetArchived(assessment.SetId))
        {
            return new TeamRefusal.SetArchived();
        }

        if (await invited.CountAsync(row => row.IsFromOpenLink) >= assessment.OpenMost)
        {
            return new TeamRefusal.Full();
        }

        var created = Invitation.CreateRow(assessment, number, person, key, now) with
        {
            IsFromOpenLink = true,
            IsEmailProven = await SignUpProofs.IsConfirmedByAccount(db, browser, person.Email),
            BrowserId = browser,
        };
        await InvitationStore.Add(db, [created]);
        await AssessmentSeats.ReleaseOthers(db, created, now);
        return key;
    }

    /// <summary>Finds this browser's sign-up with an address. What others did with it must stay secret.</summary>
    private static async Task<Guid?> FindEarlierInvitation(IQueryable<CandidateRow> invited, Guid browser, string email)
    {
        // A withdrawn invitation has no key, so it sorts last.
        var rows = await invited
            .Where(row => row.IsFromOpenLink && row.BrowserId == browser)
            .OrderBy(row => row.KeyHash == null)
            .ToListAsync();
        return rows.Find(row => row.HasEmail(email))?.Id;
    }
}
