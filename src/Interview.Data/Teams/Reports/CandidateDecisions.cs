using Interview.Data.Model;
using Interview.Data.Teams.Assessing;
using Interview.Data.Teams.Interviews;
using Interview.Data.Teams.Marking;
using Interview.Data.Teams.People;
using Interview.Data.Teams.Webhooks;
using Microsoft.EntityFrameworkCore;

namespace Interview.Data.Teams.Reports;

/// <summary>Records a team's hiring decisions and their reasons.</summary>
public sealed class CandidateDecisions
{
    /// <summary>The maximum length of a decision's reason, in characters.</summary>
    public const int MaxReasonLength = 2000;

    private readonly TeamAuthorizer _authorizer;
    private readonly WrittenAnswers _written;

    internal CandidateDecisions(TeamAuthorizer authorizer, WrittenAnswers written)
    {
        _authorizer = authorizer;
        _written = written;
    }

    /// <summary>Records or reopens the decision for a candidate.</summary>
    public Task<TeamOutcome> Decide(
        Guid user,
        Guid organization,
        Guid candidate,
        Decision decision,
        string reason,
        CancellationToken cancel = default) =>
        _authorizer.Write(user, organization, TeamRight.Curate, async work =>
        {
            if (FindRefusal(decision, reason) is { } refusal)
            {
                return refusal;
            }

            if (await NeedsScorecard(work, [candidate]))
            {
                return TeamOutcome.ScorecardRequired;
            }

            return await Save(work, candidate, Guid.CreateVersion7(work.Now), decision, reason.Trim());
        }, cancel);

    /// <summary>Makes the same decision for up to a page of candidates, skipping those who already have it.</summary>
    /// <remarks>Saves nothing if any candidate is unfinished or withdrew.</remarks>
    public Task<TeamOutcome> DecideMany(
        Guid user,
        Guid organization,
        Guid assessment,
        IReadOnlyCollection<Guid> candidateIds,
        Decision decision,
        string reason,
        CancellationToken cancel = default) =>
        _authorizer.Write(user, organization, TeamRight.Curate, async work =>
        {
            if (FindRefusal(decision, reason) is { } refusal)
            {
                return refusal;
            }

            var ids = candidateIds.Distinct().ToList();
            if (ids.Count is 0 or > Candidates.PageSize)
            {
                return TeamOutcome.InvalidSelection;
            }

            if (!await work.QueryAssessment(assessment).AnyAsync())
            {
                return TeamOutcome.NotFound;
            }

            if (await NeedsScorecard(work, ids))
            {
                return TeamOutcome.ScorecardRequired;
            }

            return await SaveMany(work, assessment, ids, decision, reason.Trim());
        }, cancel);

    /// <summary>
    /// Lists a candidate's decisions, newest first. Others' are hidden while the member has to grade or score them.
    /// </summary>
    public Task<IReadOnlyList<DecisionEntry>?> ListForCandidate(
        Guid user, Guid organization, Guid candidate, CancellationToken cancel = default) =>
        _authorizer.Read<IReadOnlyList<DecisionEntry>?>(user, organization, TeamRight.Read, async work =>
        {
            if (!await work.QueryCandidate(candidate).AnyAsync(cancel))
            {
                return null;
            }

            var ungraded = await _written.ListBlindCandidates(work, work.QueryCandidate(candidate), cancel);
            var seesAll = ungraded.Count == 0 && !await NeedsScorecard(work, [candidate]);
            return await work.Db.Decisions
                .Where(row => row.CandidateId == candidate && (seesAll || row.By == user))
                .OrderByDescending(row => row.Id)
                .Select(row => new DecisionEntry(
                    row.At,
                    work.Db.Accounts
                        .Where(account => account.Id == row.By).Select(account => account.Email).FirstOrDefault(),
                    row.Decision,
                    row.Reason))
                .ToListAsync(cancel);
        }, cancel);

    /// <summary>Saves a decision under an ID, logs it, and notifies the team's systems.</summary>
    internal static async Task<TeamOutcome> Save(
        TeamContext work, Guid candidate, Guid id, Decision decision, string reason)
    {
        var decided = await InvitationStore.Apply(work, candidate, invitation => invitation.Decide(decision, reason));
        if (decided.Value is not { Row: var row })
        {
            return decided.Outcome;
        }

        work.Db.Decisions.Add(new DecisionRow
        {
            CandidateId = candidate,
            Id = id,
            By = work.User,
            Decision = decision,
            Reason = reason,
            At = work.Now,
        });
        await work.Db.SaveChangesAsync();
        await CopyToInterviews(work, candidate, decision);
        await WebhookEvents.Publish(work.Db, WebhookEvents.CandidateDecided, row, work.Now);

        // Recheck the result, because one grade per answer is enough once there's a decision.
        await FinalResultPublisher.FlagCandidate(work, candidate);
        return TeamOutcome.Succeeded;
    }

    /// <summary>After a merge, gives a person's undecided tests the decision that was made since they ended.</summary>
    internal static async Task CopyToTests(TeamContext work, List<Guid> records)
    {
        var interviewed = QueryInterviewOnly(work).Where(row => records.Contains(row.Id));
        var latest = await work.Db.Decisions.Where(decision => interviewed.Any(row => row.Id == decision.CandidateId))
            .OrderByDescending(decision => decision.Id)
            .FirstOrDefaultAsync();
        if (latest is null || latest.Decision == Decision.Open)
        {
            return;
        }

        var ended = work.Db.Sessions.Where(session => (session.FinishedAt ?? session.Deadline) <= latest.At);
        var tests = await work.Db.Candidates
            .Where(row => records.Contains(row.Id) && ended.Any(session => session.Id == row.SessionId))
            .Where(row => !work.Db.Decisions.Any(decision => decision.CandidateId == row.Id))
            .Select(row => row.Id)
            .ToListAsync();
        foreach (var test in tests)
        {
            await Save(work, test, Guid.CreateVersion7(work.Now), latest.Decision, latest.Reason);
        }
    }

    /// <summary>
    /// Copies a decision to the person's interview-only records, so that the comparison and the scorecard export match
    /// the person's page.
    /// </summary>
    private static async Task CopyToInterviews(TeamContext work, Guid candidate, Decision decision)
    {
        if (await QueryInterviewOnly(work).AnyAsync())
        {
            var records = await CandidateIdentity.ListRecords(work, candidate);
            var interviewed = QueryInterviewOnly(work).Where(row => records.Contains(row.Id));
            await InvitationStore.CopyDecision(interviewed, decision);
        }
    }

    private static IQueryable<CandidateRow> QueryInterviewOnly(TeamContext work)
    {
        var ids = work.QueryAllAssessments().Where(row => row.IsInterviewOnly).Select(row => row.Id);
        return work.Db.Candidates.Where(row => ids.Contains(row.AssessmentId));
    }

    private static async Task<TeamOutcome> SaveMany(
        TeamContext work, Guid assessment, List<Guid> ids, Decision decision, string reason)
    {
        await work.Lock();
        var finished = GradedAttempts.QueryFinishedIds(work.Db, assessment, work.Now);
        var selected = work.Db.Candidates
            .Where(row => row.AssessmentId == assessment && ids.Contains(row.Id) && !row.IsColleague);
        var rows = await selected
            .Where(row => row.Name != null && finished.Contains(row.SessionId!.Value))
            .OrderBy(row => row.Number)
            .ToListAsync();
        if (rows.Count != ids.Count)
        {
            var refusedId = ids.Except(rows.Select(row => row.Id)).First();
            return await selected.SingleOrDefaultAsync(row => row.Id == refusedId) switch
            {
                null => TeamOutcome.NotFound,
                { Name: null } => TeamOutcome.DataDeleted,
                { SessionId: null } => TeamOutcome.NotStarted,
                _ => TeamOutcome.StillRunning,
            };
        }

        foreach (var row in rows.Where(row => row.Decision != decision))
        {
            await Save(work, row.Id, Guid.CreateVersion7(work.Now), decision, reason);
        }

        return TeamOutcome.Succeeded;
    }

    private static async Task<bool> NeedsScorecard(TeamContext work, List<Guid> candidates) =>
        (await LiveInterviewPanels.ListUnscoredCandidates(work, CancellationToken.None)).Overlaps(candidates);

    private static TeamOutcome? FindRefusal(Decision decision, string reason)
    {
        if (!Enum.IsDefined(decision))
        {
            return TeamOutcome.InvalidChoice;
        }

        var isValid = !string.IsNullOrWhiteSpace(reason) && reason.Length <= MaxReasonLength;
        return isValid ? null : TeamOutcome.InvalidDecisionReason;
    }
}

/// <summary>A decision about a candidate.</summary>
/// <param name="By">The member's email address, or null if the account was deleted.</param>
public sealed record DecisionEntry(DateTimeOffset At, string? By, Decision Decision, string Reason);
