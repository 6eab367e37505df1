using Interview.Data.Deletions;
using Interview.Data.Emails;
using Interview.Data.Hiring.Messages;
using Interview.Data.Model;
using Microsoft.EntityFrameworkCore;

namespace Interview.Data.Hiring.Assessing;

/// <summary>The job applications that a learner withdraws by deleting their data.</summary>
public sealed class CandidateApplications(IDbContextFactory<InterviewDb> contexts)
{
    /// <summary>Lists the assessments that a learner started or signed up for.</summary>
    public async Task<IReadOnlyList<CandidateApplication>> ListForUser(Guid user, CancellationToken cancel = default)
    {
        await using var db = await contexts.CreateDbContextAsync(cancel);
        return await Query(db, user).ToListAsync(cancel);
    }

    /// <summary>Withdraws and anonymizes the applications of a learner who is being deleted.</summary>
    internal static async Task Withdraw(InterviewDb db, Guid user, DateTimeOffset now)
    {
        await db.LockUser(user);
        await EmailQueue.DeleteForBrowser(db, user);
        var rows = db.Candidates.Where(row => row.BrowserId == user);
        var candidates = await rows.Select(row => row.Id).ToListAsync();
        await DeletionLog.AddRange(db, DeletionKind.CandidateIdentity, candidates, now);
        await InvitationStore.Apply(db, rows, now, invitation => invitation.Anonymize());
        await DecisionMessages.RedactForInterviews(db, candidates);
    }

    private static IQueryable<CandidateApplication> Query(InterviewDb db, Guid user) =>
        from candidate in db.Candidates
        where candidate.BrowserId == user && !candidate.IsColleague
        join assessment in db.Assessments on candidate.AssessmentId equals assessment.Id
        join team in db.Teams on assessment.TeamId equals team.Id
        orderby candidate.Id
        select new CandidateApplication(candidate.Id, team.Id, team.Name, assessment.Terms.Title, candidate.Name);
}

/// <summary>A learner's application to a team.</summary>
public sealed record CandidateApplication(Guid CandidateId, Guid TeamId, string TeamName, string Title, string? Name);
