using Interview.Data.Model;
using Interview.Data.Teams.Assessing;
using Interview.Data.Teams.Marking;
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
        (_authorizer, _written) = (authorizer, written);
    }

    /// <summary>Records or reopens the decision for a candidate. Returns false if no reason is given.</summary>
    public Task<bool> Decide(
        Guid user,
        Guid organization,
        Guid candidate,
        Decision decision,
        string reason,
        CancellationToken cancel = default) =>
        _authorizer.Write(user, organization, TeamRight.Curate, async work =>
            IsValid(decision, reason)
            && await Save(work, candidate, Guid.CreateVersion7(work.Now), decision, reason.Trim()), cancel);

    /// <summary>Makes the same decision for up to a page of candidates, skipping those who already have it.</summary>
    /// <returns>False, with nothing saved, if there's no reason or any candidate is unfinished or withdrew.</returns>
    public Task<bool> DecideMany(
        Guid user,
        Guid organization,
        Guid assessment,
        IReadOnlyCollection<Guid> candidateIds,
        Decision decision,
        string reason,
        CancellationToken cancel = default) =>
        _authorizer.Write(user, organization, TeamRight.Curate, async work =>
        {
            var ids = candidateIds.Distinct().ToList();
            if (!IsValid(decision, reason)
                || ids.Count is 0 or > Candidates.PageSize
                || !await work.QueryAssessment(assessment).AnyAsync())
            {
                return false;
            }

            await work.Lock();
            var finished = GradedAttempts.QueryFinishedIds(work.Db, assessment, work.Now);
            var rows = await work.Db.Candidates
                .Where(row => ids.Contains(row.Id) && finished.Contains(row.SessionId!.Value))
                .Where(row => !row.IsColleague && row.Name != null)
                .OrderBy(row => row.Number)
                .ToListAsync();
            if (rows.Count != ids.Count)
            {
                return false;
            }

            foreach (var row in rows.Where(row => row.Decision != decision))
            {
                await Save(work, row.Id, Guid.CreateVersion7(work.Now), decision, reason.Trim());
            }

            return true;
        }, cancel);

    /// <summary>
    /// Lists a candidate's decisions, newest first. Others' are hidden while the member has grading to do.
    /// </summary>
    public Task<IReadOnlyList<DecisionEntry>?> ListForCandidate(
        Guid user, Guid organization, Guid candidate, CancellationToken cancel = default) =>
        _authorizer.Read<IReadOnlyList<DecisionEntry>?>(user, organization, TeamRight.Read, async work =>
        {
            if (!await work.QueryCandidate(candidate).AnyAsync(cancel))
            {
                return null;
            }

            var seesAll = (await _written.ListBlindCandidates(work, work.QueryCandidate(candidate), cancel)).Count == 0;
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
    internal static async Task<bool> Save(TeamContext work, Guid candidate, Guid id, Decision decision, string reason)
    {
        var decided = await InvitationStore.Apply(work, candidate, invitation => invitation.Decide(decision, reason));
        if (decided.Value is not { Row: var row })
        {
            return false;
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
        await WebhookEvents.Publish(work.Db, WebhookEvents.CandidateDecided, row, work.Now);

        // Recheck the result, because one grade per answer is enough once there's a decision.
        await FinalResultPublisher.FlagCandidate(work, candidate);
        return true;
    }

    private static bool IsValid(Decision decision, string reason) =>
        Enum.IsDefined(decision) && !string.IsNullOrWhiteSpace(reason) && reason.Length <= MaxReasonLength;
}

/// <summary>A decision about a candidate.</summary>
/// <param name="By">The member's email address, or null if the account was deleted.</param>
public sealed record DecisionEntry(DateTimeOffset At, string? By, Decision Decision, string Reason);
