using Interview.Data.Hiring.Grading;
using Interview.Data.Hiring.Messages;
using Interview.Data.Hiring.Reports;
using Interview.Data.Hiring.Webhooks;
using Interview.Data.Model;
using Microsoft.EntityFrameworkCore;

namespace Interview.Data.Hiring.Interviewing;

/// <summary>Records the decisions on live interviews. They never change another stage's.</summary>
public sealed class InterviewDecisions(TeamAuthorizer authorizer, WrittenAnswers written)
{
    /// <summary>Records or reopens the decision on all of the interviews, or on none if one is refused.</summary>
    /// <remarks>They don't have to be finished: a candidate may not show up, or a colleague may be away.</remarks>
    public Task<TeamOutcome> Decide(
        Guid user,
        Guid teamId,
        IReadOnlyCollection<Guid> interviewIds,
        Decision decision,
        string reason,
        CancellationToken cancel = default) =>
        authorizer.Write(
            user, teamId, TeamRight.Curate, work => SaveAll(work, interviewIds, decision, reason), cancel);

    /// <summary>Lists an interview's decisions, newest first, or none while they're hidden from the member.</summary>
    public Task<IReadOnlyList<DecisionEntry>?> ListForInterview(
        Guid user, Guid teamId, Guid interview, CancellationToken cancel = default) =>
        authorizer.Read<IReadOnlyList<DecisionEntry>?>(user, teamId, TeamRight.Read, async work =>
        {
            var rows = work.QueryInterviews().Where(row => row.Id == interview);
            if (await QueryCandidates(work, rows).SingleOrDefaultAsync(cancel) is not { } candidate)
            {
                return null;
            }

            var visible = await ExcludeBlind(work, rows, cancel);
            if (!work.CanSee(candidate.AssessmentId) || !await visible.AnyAsync(cancel))
            {
                return [];
            }

            return await LoadHistory(work.Db, interview, cancel);
        }, cancel);

    /// <summary>Counts each set's finished interviews that are waiting for the member's decision.</summary>
    public Task<IReadOnlyList<InterviewCount>?> CountUndecided(
        Guid user, Guid teamId, CancellationToken cancel = default) =>
        authorizer.Read<IReadOnlyList<InterviewCount>>(user, teamId, TeamRight.Curate, async work =>
        {
            var undecided = LiveInterviewPanels.QueryFinished(work)
                .Where(row => row.Decision == Decision.Open)
                .Where(row => work.Db.Candidates.Any(person => person.Id == row.CandidateId && person.Name != null));
            return await InterviewCount.Load(work.Db, await ExcludeBlind(work, undecided, cancel), cancel);
        }, cancel);

    /// <summary>Loads an interview's decisions, newest first.</summary>
    internal static Task<List<DecisionEntry>> LoadHistory(InterviewDb db, Guid interview, CancellationToken cancel) =>
        db.InterviewDecisions.Where(row => row.InterviewId == interview)
            .OrderByDescending(row => row.Id)
            .Select(row => new DecisionEntry(
                row.At,
                db.Accounts.Where(account => account.Id == row.By).Select(account => account.Email).FirstOrDefault(),
                row.Decision,
                row.Reason))
            .ToListAsync(cancel);

    /// <summary>Saves a decision on interviews, logs it, and notifies the team's systems.</summary>
    internal static async Task Save(
        TeamContext work, List<LiveInterviewRow> interviews, Decision decision, string reason)
    {
        var records = interviews.ConvertAll(interview => interview.CandidateId);
        var id = await DecisionIds.PlaceLast(work, records, Guid.CreateVersion7(work.Now));
        foreach (var interview in interviews)
        {
            await LiveInterviewControls.Query(work, interview).ExecuteUpdateAsync(rows => rows
                .SetProperty(row => row.Decision, decision)
                .SetProperty(row => row.DismissedDecision, (Decision?)null));
            work.Db.InterviewDecisions.Add(new InterviewDecisionRow
            {
                InterviewId = interview.Id,
                Id = id,
                By = work.User,
                Decision = decision,
                Reason = reason,
                At = work.Now,
            });
            var set = work.QuerySets().Where(row => row.Id == interview.SetId);
            await work.WriteAuditEntry(TeamAction.DecidedInterview, interview.CandidateId, new AuditDetails
            {
                Detail = await set.Select(row => row.Title).SingleAsync(),
                Before = $"{interview.Decision}",
                After = $"{decision}",
                Reason = reason,
            });
        }

        await DecisionMessageWriter.CancelOutdatedEmails(work, records);
        await DecisionEvents.PublishForInterviews(work, interviews.ConvertAll(interview => interview.Id), decision);
    }

    internal async Task<TeamOutcome> SaveAll(
        TeamContext work, IReadOnlyCollection<Guid> interviewIds, Decision decision, string reason)
    {
        var ids = interviewIds.Distinct().ToList();
        if (CandidateDecisions.FindRefusal(decision, reason, ids.Count) is { } refusal)
        {
            return refusal;
        }

        await work.Lock();
        var interviews = await LoadDecidable(work, ids);
        if (interviews.Value is { } rows)
        {
            await Save(work, rows, decision, reason.Trim());
        }

        return interviews.Outcome;
    }

    /// <summary>Loads interviews, or says why the member can't decide on one of them.</summary>
    internal async Task<TeamResult<List<LiveInterviewRow>>> LoadDecidable(TeamContext work, List<Guid> ids)
    {
        var query = work.QueryInterviews().Where(row => ids.Contains(row.Id));
        var rows = await query.OrderBy(row => row.Id).ToListAsync();
        if (rows.Count != ids.Count)
        {
            return TeamOutcome.NotFound;
        }

        if (rows.Exists(row => row.CanceledAt is not null))
        {
            return TeamOutcome.InterviewCanceled;
        }

        var candidates = QueryCandidates(work, query);
        if (await candidates.AnyAsync(row => row.Name == null))
        {
            return TeamOutcome.DataDeleted;
        }

        var unscored = await LiveInterviewPanels.ListUnscoredCandidates(work, CancellationToken.None);
        if (rows.Exists(row => unscored.Contains(row.CandidateId)))
        {
            return TeamOutcome.ScorecardRequired;
        }

        var ungraded = await written.ListBlindCandidates(work, candidates, CancellationToken.None);
        return ungraded.Count > 0 ? TeamOutcome.GradesRequired : rows;
    }

    /// <summary>Leaves out the interviews of those whom the member still has to grade or score.</summary>
    private async Task<IQueryable<LiveInterviewRow>> ExcludeBlind(
        TeamContext work, IQueryable<LiveInterviewRow> rows, CancellationToken cancel)
    {
        var ungraded = await written.ListBlindCandidates(work, QueryCandidates(work, rows), cancel);
        var hidden = ungraded.Union(await LiveInterviewPanels.ListUnscoredCandidates(work, cancel)).ToList();
        return rows.Where(row => !hidden.Contains(row.CandidateId));
    }

    private static IQueryable<CandidateRow> QueryCandidates(TeamContext work, IQueryable<LiveInterviewRow> rows) =>
        work.Db.Candidates.Where(candidate => rows.Select(row => row.CandidateId).Contains(candidate.Id));
}
