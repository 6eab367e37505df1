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
    public Task<Result<Done>> Decide(
        Guid user,
        Guid teamId,
        IReadOnlyCollection<Guid> interviewIds,
        Decision decision,
        string reason,
        CancellationToken cancel = default) =>
        authorizer.Write(
            user, teamId, TeamRight.Curate, context => SaveAll(context, interviewIds, decision, reason), cancel);

    /// <summary>Lists an interview's decisions, newest first, or none while they're hidden from the member.</summary>
    public Task<IReadOnlyList<DecisionEntry>?> ListForInterview(
        Guid user, Guid teamId, Guid interview, CancellationToken cancel = default) =>
        authorizer.Read<IReadOnlyList<DecisionEntry>?>(user, teamId, TeamRight.Read, async context =>
        {
            var rows = context.QueryInterviews().Where(row => row.Id == interview);
            if (await QueryCandidates(context, rows).SingleOrDefaultAsync(cancel) is not { } candidate)
            {
                return null;
            }

            var visible = await ExcludeBlind(context, rows, cancel);
            if (!context.CanSee(candidate.AssessmentId) || !await visible.AnyAsync(cancel))
            {
                return [];
            }

            return await LoadHistory(context.Db, interview, cancel);
        }, cancel);

    /// <summary>Counts each set's finished interviews that are waiting for the member's decision.</summary>
    public Task<IReadOnlyList<InterviewCount>?> CountUndecided(
        Guid user, Guid teamId, CancellationToken cancel = default) =>
        authorizer.Read<IReadOnlyList<InterviewCount>>(user, teamId, TeamRight.Curate, async context =>
        {
            var undecided = LiveInterviewPanels.QueryFinished(context)
                .Where(row => row.Decision == Decision.Open)
                .Where(row => context.Db.Candidates.Any(person => person.Id == row.CandidateId && person.Name != null));
            return await InterviewCount.Load(context.Db, await ExcludeBlind(context, undecided, cancel), cancel);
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
        TeamContext context, List<LiveInterviewRow> interviews, Decision decision, string reason)
    {
        var records = interviews.ConvertAll(interview => interview.CandidateId);
        var id = await DecisionIds.PlaceLast(context, records, Guid.CreateVersion7(context.Now));
        foreach (var interview in interviews)
        {
            await LiveInterviewControls.Query(context, interview).ExecuteUpdateAsync(rows => rows
                .SetProperty(row => row.Decision, decision)
                .SetProperty(row => row.DismissedDecision, (Decision?)null));
            context.Db.InterviewDecisions.Add(new InterviewDecisionRow
            {
                InterviewId = interview.Id,
                Id = id,
                By = context.User,
                Decision = decision,
                Reason = reason,
                At = context.Now,
            });
            var set = context.QuerySets().Where(row => row.Id == interview.SetId);
            await context.WriteAuditEntry(TeamAction.DecidedInterview, interview.CandidateId, new AuditDetails
            {
                Detail = await set.Select(row => row.Title).SingleAsync(),
                Before = $"{interview.Decision}",
                After = $"{decision}",
                Reason = reason,
            });
        }

        await DecisionMessageWriter.CancelOutdatedEmails(context, records);
        await DecisionEvents.PublishForInterviews(context, interviews.ConvertAll(interview => interview.Id), decision);
    }

    internal async Task<Result<Done>> SaveAll(
        TeamContext context, IReadOnlyCollection<Guid> interviewIds, Decision decision, string reason)
    {
        var ids = interviewIds.Distinct().ToList();
        if (CandidateDecisions.FindRefusal(decision, reason, ids.Count) is { } refusal)
        {
            return refusal;
        }

        await context.Lock();
        var interviews = await LoadDecidable(context, ids);
        if (interviews is List<LiveInterviewRow> rows)
        {
            await Save(context, rows, decision, reason.Trim());
        }

        return interviews.Map(_ => new Done());
    }

    /// <summary>Loads interviews, or says why the member can't decide on one of them.</summary>
    internal async Task<Result<List<LiveInterviewRow>>> LoadDecidable(TeamContext context, List<Guid> ids)
    {
        var query = context.QueryInterviews().Where(row => ids.Contains(row.Id));
        var rows = await query.OrderBy(row => row.Id).ToListAsync();
        if (rows.Count != ids.Count)
        {
            return new Refusal.NotFound();
        }

        if (rows.Exists(row => row.CanceledAt is not null))
        {
            return new TeamRefusal.InterviewCanceled();
        }

        var candidates = QueryCandidates(context, query);
        if (await candidates.AnyAsync(row => row.Name == null))
        {
            return new TeamRefusal.DataDeleted();
        }

        var unscored = await LiveInterviewPanels.ListUnscoredCandidates(context, CancellationToken.None);
        if (rows.Exists(row => unscored.Contains(row.CandidateId)))
        {
            return new TeamRefusal.ScorecardRequired();
        }

        var ungraded = await written.ListBlindCandidates(context, candidates, CancellationToken.None);
        return ungraded.Count > 0 ? new TeamRefusal.GradesRequired() : rows;
    }

    /// <summary>Leaves out the interviews of those whom the member still has to grade or score.</summary>
    private async Task<IQueryable<LiveInterviewRow>> ExcludeBlind(
        TeamContext context, IQueryable<LiveInterviewRow> rows, CancellationToken cancel)
    {
        var ungraded = await written.ListBlindCandidates(context, QueryCandidates(context, rows), cancel);
        var hidden = ungraded.Union(await LiveInterviewPanels.ListUnscoredCandidates(context, cancel)).ToList();
        return rows.Where(row => !hidden.Contains(row.CandidateId));
    }

    private static IQueryable<CandidateRow> QueryCandidates(TeamContext context, IQueryable<LiveInterviewRow> rows) =>
        context.Db.Candidates.Where(candidate => rows.Select(row => row.CandidateId).Contains(candidate.Id));
}
