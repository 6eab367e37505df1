using Interview.Data.Hiring.Assessing;
using Interview.Data.Hiring.Grading;
using Interview.Data.Hiring.Interviewing;
using Interview.Data.Hiring.Messages;
using Interview.Data.Hiring.Webhooks;
using Interview.Data.Model;
using Microsoft.EntityFrameworkCore;

namespace Interview.Data.Hiring.Reports;

/// <summary>Records a team's hiring decisions and their reasons.</summary>
public sealed class CandidateDecisions(
    TeamAuthorizer authorizer, WrittenAnswers written, InterviewDecisions interviewDecisions)
{
    /// <summary>The maximum length of a decision's reason, in characters.</summary>
    public const int MaxReasonLength = 2000;

    /// <summary>The maximum number of tests and interviews that one command decides on.</summary>
    public const int MaxStages = 200;


    /// <summary>Records or reopens the decision on a candidate's test.</summary>
    public Task<Result<Done>> Decide(
        Guid user,
        Guid teamId,
        Guid candidate,
        Decision decision,
        string reason,
        CancellationToken cancel = default) =>
        authorizer.Write(user, teamId, TeamRight.Curate, async context =>
        {
            if (FindRefusal(decision, reason, stageCount: 1) is { } refusal)
            {
                return refusal;
            }

            await context.Lock();
            if (await NeedsScorecard(context, [candidate]))
            {
                return new TeamRefusal.ScorecardRequired();
            }

            return await Save(context, [candidate], Guid.CreateVersion7(context.Now), decision, reason.Trim());
        }, cancel);

    /// <summary>Makes the same decision on tests and interviews, skipping those that already have it.</summary>
    /// <remarks>Saves nothing if any of them is unfinished, or if its candidate withdrew.</remarks>
    public Task<Result<Done>> DecideStages(
        Guid user,
        Guid teamId,
        IReadOnlyCollection<Guid> testRecordIds,
        IReadOnlyCollection<Guid> interviewIds,
        Decision decision,
        string reason,
        CancellationToken cancel = default) =>
        authorizer.Write(
            user,
            teamId,
            TeamRight.Curate,
            context =>
                SaveStages(context, [.. testRecordIds.Distinct()], [.. interviewIds.Distinct()], decision, reason),
            cancel);

    /// <summary>
    /// Lists a candidate's decisions, newest first. Others' are hidden while the member has to grade or score them.
    /// </summary>
    public Task<IReadOnlyList<DecisionEntry>?> ListForCandidate(
        Guid user, Guid teamId, Guid candidate, CancellationToken cancel = default) =>
        authorizer.Read<IReadOnlyList<DecisionEntry>?>(user, teamId, TeamRight.Read, async context =>
        {
            if (!await context.QueryCandidate(candidate).AnyAsync(cancel))
            {
                return null;
            }

            var ungraded = await written.ListBlindCandidates(context, context.QueryCandidate(candidate), cancel);
            var seesAll = ungraded.Count == 0 && !await NeedsScorecard(context, [candidate]);
            return await context.Db.Decisions
                .Where(row => row.CandidateId == candidate && (seesAll || row.By == user))
                .OrderByDescending(row => row.Id)
                .Select(row => new DecisionEntry(
                    row.At,
                    context.Db.Accounts
                        .Where(account => account.Id == row.By).Select(account => account.Email).FirstOrDefault(),
                    row.Decision,
                    row.Reason,
                    row.By == Guid.Empty))
                .ToListAsync(cancel);
        }, cancel);

    /// <summary>Saves a decision on tests, logs it, and notifies the team's systems.</summary>
    /// <param name="id">The decision's ID, unless <see cref="DecisionIds"/> needs a later one.</param>
    /// <returns>The result for the last test.</returns>
    internal static async Task<Result<Done>> Save(
        TeamContext context, List<Guid> candidates, Guid id, Decision decision, string reason)
    {
        Result<Done> result = new Done();
        var saved = new List<Guid>();
        id = await DecisionIds.PlaceLast(context, candidates, id);
        foreach (var candidate in candidates)
        {
            var decided = await InvitationStore.Apply(context, candidate, record => record.Decide(decision, reason));
            result = decided.Map(_ => new Done());
            if (decided is Refusal)
            {
                continue;
            }

            saved.Add(candidate);
            context.Db.Decisions.Add(new DecisionRow
            {
                CandidateId = candidate,
                Id = id,
                By = context.User,
                Decision = decision,
                Reason = reason,
                At = context.Now,
                IsStageKnown = true,
            });
            await context.Db.SaveChangesAsync();

            // Recheck the result, because one grade per answer is enough once there's a decision.
            await FinalResultPublisher.FlagCandidate(context, candidate);
        }

        await InvitationStore.ClearDismissal(context.Db.Candidates.Where(row => saved.Contains(row.Id)));
        await DecisionMessageWriter.CancelOutdatedEmails(context, saved);
        await DecisionEvents.PublishForTests(context, saved, decision);
        return result;
    }

    internal static Refusal? FindRefusal(Decision decision, string reason, int stageCount)
    {
        if (!Enum.IsDefined(decision))
        {
            return new TeamRefusal.InvalidChoice();
        }

        if (string.IsNullOrWhiteSpace(reason) || reason.Length > MaxReasonLength)
        {
            return new TeamRefusal.InvalidDecisionReason(MaxReasonLength);
        }

        return stageCount is 0 or > MaxStages ? new TeamRefusal.InvalidSelection(MaxStages) : null;
    }

    private static async Task<Result<List<CandidateRow>>> LoadFinishedTests(TeamContext context, List<Guid> ids)
    {
        var tests = context.QueryAssessments().Select(row => row.Id);
        var selected = context.Db.Candidates
            .Where(row => ids.Contains(row.Id) && tests.Contains(row.AssessmentId) && !row.IsColleague);
        var rows = await selected.OrderBy(row => row.Number).ToListAsync();
        if (rows.Count != ids.Count)
        {
            return new Refusal.NotFound();
        }

        if (await NeedsScorecard(context, ids))
        {
            return new TeamRefusal.ScorecardRequired();
        }

        if (rows.Find(row => row.Name is null || row.SessionId is null) is { } refused)
        {
            return refused.Name is null ? new TeamRefusal.DataDeleted() : new TeamRefusal.NotStarted();
        }

        foreach (var test in rows.GroupBy(row => row.AssessmentId))
        {
            var finished = GradedAttempts.QueryFinishedIds(context.Db, test.Key, context.Now);
            if (await selected.CountAsync(row => finished.Contains(row.SessionId!.Value)) != test.Count())
            {
                return new TeamRefusal.StillRunning();
            }
        }

        return rows;
    }

    private static async Task<bool> NeedsScorecard(TeamContext context, List<Guid> candidates) =>
        (await LiveInterviewPanels.ListUnscoredCandidates(context, CancellationToken.None)).Overlaps(candidates);

    private async Task<Result<Done>> SaveStages(
        TeamContext context, List<Guid> recordIds, List<Guid> interviewIds, Decision decision, string reason)
    {
        if (FindRefusal(decision, reason, recordIds.Count + interviewIds.Count) is { } refusal)
        {
            return refusal;
        }

        await context.Lock();
        var tests = await LoadFinishedTests(context, recordIds);
        var interviews = await interviewDecisions.LoadDecidable(context, interviewIds);
        if (tests is not List<CandidateRow> testRows || interviews is not List<LiveInterviewRow> interviewRows)
        {
            return tests.Refusal ?? interviews.Refusal!;
        }

        var finished = LiveInterviewPanels.QueryFinished(context);
        if (await finished.CountAsync(row => interviewIds.Contains(row.Id)) != interviewIds.Count)
        {
            return new TeamRefusal.InterviewUnfinished();
        }

        // Repeating a stage's decision matters if another stage has overruled it since.
        var overruled = await LatestDecisions.ListOverruled(context, recordIds, interviewIds, decision);
        var changedTests = testRows.Where(row => row.Decision != decision || overruled.Contains(row.Id))
            .Select(row => row.Id);
        var changedInterviews = interviewRows.FindAll(row => row.Decision != decision || overruled.Contains(row.Id));
        await Save(context, [.. changedTests], Guid.CreateVersion7(context.Now), decision, reason.Trim());
        await InterviewDecisions.Save(context, changedInterviews, decision, reason.Trim());
        return new Done();
    }
}

/// <summary>A decision about a candidate.</summary>
/// <param name="By">The member's email address, or null if the account was deleted.</param>
/// <param name="IsAutomatic">Whether the app reopened the decision by itself, in an upgrade.</param>
public sealed record DecisionEntry(
    DateTimeOffset At, string? By, Decision Decision, string Reason, bool IsAutomatic = false);
