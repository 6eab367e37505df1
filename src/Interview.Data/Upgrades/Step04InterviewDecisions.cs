using Interview.Data.Hiring;
using Interview.Data.Hiring.Interviewing;
using Interview.Data.Hiring.People;
using Interview.Data.Model;
using Microsoft.EntityFrameworkCore;

namespace Interview.Data.Upgrades;

/// <summary>Gives live interviews the decisions that formats 5 and 6 stored on the candidate's record.</summary>
/// <remarks>
/// An interview gets those that were made after its first scorecard, and before the person's next test or interview.
/// The record keeps them too, so that the API and the team's systems still agree. The home page doesn't ask to send
/// them.
/// </remarks>
internal sealed class Step04InterviewDecisions : IUpgradeStep
{
    /// <summary>The actions that reopened, restored, or copied a test's decision as a side effect.</summary>
    private static readonly List<TeamAction> IndirectActions =
    [
        TeamAction.CorrectedQuestion, TeamAction.LeftOutQuestion, TeamAction.UndidCorrection,
        TeamAction.MergedCandidates,
    ];

    public async Task Run(InterviewDb db, CancellationToken cancel)
    {
        var pending = await (
            from decision in db.Decisions
            where !decision.IsStageKnown
            join record in db.Candidates on decision.CandidateId equals record.Id
            join assessment in db.Assessments on record.AssessmentId equals assessment.Id
            orderby decision.Id
            select new Stored(decision, record, assessment.TeamId, assessment.IsInterviewOnly))
            .ToListAsync(cancel);
        foreach (var team in pending.GroupBy(stored => stored.Team))
        {
            await using var transaction = await db.Database.BeginTransactionAsync(cancel);
            var context = new TeamContext(db, Guid.Empty, team.Key, TeamRole.Owner, Now: default);
            await context.Lock();
            await AssignForTeam(context, team);
            foreach (var chunk in team.Select(stored => stored.Entry.Id).Chunk(1000))
            {
                await db.Decisions.Where(row => chunk.Contains(row.Id))
                    .ExecuteUpdateAsync(rows => rows.SetProperty(row => row.IsStageKnown, true), cancel);
            }

            await transaction.CommitAsync(cancel);
        }

        // This includes the decisions that releases 1.2.0 and 1.3.0 copied.
        await db.LiveInterviews.Where(row => row.HasLegacyDecision)
            .ExecuteUpdateAsync(rows => rows.SetProperty(row => row.DismissedDecision, row => row.Decision), cancel);
    }

    private static async Task AssignForTeam(TeamContext context, IEnumerable<Stored> decisions)
    {
        var interviews = await LoadInterviewsByRecord(context);
        var indirectTimes = await context.Db.AuditEntries
            .Where(entry => entry.TeamId == context.TeamId && IndirectActions.Contains(entry.Action))
            .Select(entry => entry.At)
            .ToHashSetAsync();
        foreach (var stored in decisions.Where(stored => !indirectTimes.Contains(stored.Entry.At)))
        {
            var earlier = interviews[stored.Record.Id].Where(held => held.Row.CreatedAt <= stored.Entry.At).ToList();
            if (earlier.Count > 0 && await FindInterview(context.Db, stored, earlier) is { } interview)
            {
                await Copy(context, stored, interview.Row);
            }
        }
    }

    /// <summary>
    /// Loads each record's own interviews, and the same person's undecided ones without a test. The person's page
    /// stored the decisions about those on a test, too.
    /// </summary>
    private static async Task<ILookup<Guid, HeldInterview>> LoadInterviewsByRecord(TeamContext context)
    {
        var db = context.Db;
        var interviews = await (
            from row in context.QueryInterviews()
            join record in db.Candidates on row.CandidateId equals record.Id
            join assessment in db.Assessments on record.AssessmentId equals assessment.Id
            select new HeldInterview(
                row,
                db.Scorecards.Where(card => card.InterviewId == row.Id && card.Content != null)
                    .Min(card => (DateTimeOffset?)card.At) ?? row.EndedAt,
                assessment.IsInterviewOnly && !db.Decisions.Any(decision => decision.CandidateId == record.Id)))
            .ToListAsync();
        var people = await CandidateIdentity.ListPeople(context, context.QueryTeamCandidates());
        var unclaimed = interviews.Where(held => held.IsUnclaimed).ToLookup(held => held.Row.CandidateId);
        var shared =
            from person in people
            from held in person.SelectMany(record => unclaimed[record])
            from record in person
            select (Record: record, Held: held);
        return shared.Concat(interviews.Select(held => (Record: held.Row.CandidateId, Held: held)))
            .ToLookup(pair => pair.Record, pair => pair.Held);
    }

    /// <summary>A decision is about the last stage before it. Returns null if that's the test.</summary>
    private static async Task<HeldInterview?> FindInterview(InterviewDb db, Stored stored, List<HeldInterview> earlier)
    {
        var decidedAt = stored.Entry.At;
        var active = earlier.FindAll(held => held.Row.CanceledAt is null || held.Row.CanceledAt > decidedAt);
        var scored = active.FindAll(held => held.ScoredAt <= decidedAt);
        if (stored.IsInterviewOnly)
        {
            // Without a test, it's about an interview even if that never took place.
            return scored.Where(IsOwn).MaxBy(held => held.ScoredAt)
                ?? earlier.Where(IsOwn).MaxBy(held => (active.Contains(held), held.Row.CreatedAt));
        }

        var session = await db.Sessions.SingleOrDefaultAsync(row => row.Id == stored.Record.SessionId);
        var testEndedAt = session?.EndedAt(decidedAt);
        var latest = scored.MaxBy(held => held.ScoredAt);
        var isTestLatest = testEndedAt <= decidedAt && testEndedAt > latest?.ScoredAt;
        return isTestLatest ? null : latest;

        bool IsOwn(HeldInterview held) => held.Row.CandidateId == stored.Record.Id;
    }

    private static async Task Copy(TeamContext context, Stored stored, LiveInterviewRow interview)
    {
        var entry = stored.Entry;
        var record = stored.Record;

        // The interview's own, later decision stands.
        if (await context.Db.InterviewDecisions.AnyAsync(row => row.InterviewId == interview.Id && row.Id >= entry.Id))
        {
            return;
        }

        context.Db.InterviewDecisions.Add(new InterviewDecisionRow
        {
            InterviewId = interview.Id,
            Id = entry.Id,
            By = entry.By,
            Decision = entry.Decision,
            Reason = entry.Reason,
            At = entry.At,
        });
        await context.Db.SaveChangesAsync();
        context.Db.ChangeTracker.Clear();
        var query = LiveInterviewControls.Query(context, interview);
        await query.ExecuteUpdateAsync(rows => rows
            .SetProperty(row => row.Decision, entry.Decision)
            .SetProperty(row => row.HasLegacyDecision, true));
        if (record.SentDecision == entry.Decision && record.DecisionSentAt >= entry.At)
        {
            await query.ExecuteUpdateAsync(rows => rows
                .SetProperty(row => row.SentDecision, record.SentDecision)
                .SetProperty(row => row.DecisionSentAt, record.DecisionSentAt)
                .SetProperty(row => row.DecisionMessage, record.DecisionMessage)
                .SetProperty(row => row.DecisionEmailState, record.DecisionEmailState));
        }
    }

    private sealed record Stored(DecisionRow Entry, CandidateRow Record, Guid Team, bool IsInterviewOnly);

    /// <summary>An interview that a stored decision may be about.</summary>
    /// <param name="ScoredAt">The time of its first scorecard, or of its end if it has none.</param>
    /// <param name="IsUnclaimed">Whether its record has neither a test nor a decision.</param>
    private sealed record HeldInterview(LiveInterviewRow Row, DateTimeOffset? ScoredAt, bool IsUnclaimed);
}
