using System.Collections.Immutable;
using System.Globalization;
using Interview.Data.Deletions;
using Interview.Data.Hiring.Assessing;
using Interview.Data.Hiring.Reports;
using Interview.Data.Hiring.Sets;
using Interview.Data.Hiring.Webhooks;
using Interview.Data.Model;
using Interview.Practice.Hiring;
using Interview.Questions;
using Microsoft.EntityFrameworkCore;

namespace Interview.Data.Hiring.PassingScores;

/// <summary>
/// Stores members' independent estimates of how borderline candidates would do on each question. The passing score is
/// derived from them.
/// </summary>
public sealed class Estimates(TeamAuthorizer authorizer, GradedAttempts attempts)
{
    private const int MaxExamples = 3;
    private const int MaxPending = 5;

    /// <summary>
    /// Returns a member's estimates, plus the others' once at least three members, and all who started, have finished.
    /// </summary>
    public Task<EstimateOverview?> GetSheet(
        Guid user, Guid teamId, Guid assessment, CancellationToken cancel = default) =>
        authorizer.Read(user, teamId, TeamRight.Review, async context =>
        {
            var row = await context.QueryAssessment(assessment).SingleOrDefaultAsync(cancel);
            if (row is null)
            {
                return null;
            }

            var stored = await LoadWithoutAttempts(context, row, cancel);
            return await BuildSheet(context, stored, cancel);
        }, cancel);

    /// <summary>Saves one estimate. Completing a sheet, or changing a completed sheet, is audited.</summary>
    public Task<Result<Done>> Save(
        Guid user, Guid teamId, Guid assessment, int slot, int estimate, CancellationToken cancel = default) =>
        authorizer.Write(user, teamId, TeamRight.Review, async context =>
        {
            await context.Lock();
            if (estimate is < 0 or > CutScore.OutOf)
            {
                return new TeamRefusal.InvalidEstimate(CutScore.OutOf);
            }

            var row = await context.QueryAssessment(assessment).SingleOrDefaultAsync();
            if (row is null)
            {
                return new Refusal.NotFound();
            }

            var slots = (await LoadWithoutAttempts(context, row, CancellationToken.None)).Slots;
            if (!slots.Any(setSlot => setSlot.Number == slot))
            {
                return new Refusal.NotFound();
            }

            await Replace(context, assessment, slots, slot, estimate);
            return new Done();
        }, cancel);

    /// <summary>Deletes a member's incomplete estimates, so that others no longer wait for them.</summary>
    public Task<Result<Done>> Withdraw(
        Guid user, Guid teamId, Guid assessment, CancellationToken cancel = default) =>
        authorizer.Write(user, teamId, TeamRight.Review, async context =>
        {
            await context.Lock();
            var row = await context.QueryAssessment(assessment).SingleOrDefaultAsync();
            if (row is null)
            {
                return new Refusal.NotFound();
            }

            var stored = await StoredEstimates.Load(context.Db, assessment, CancellationToken.None);
            var slots = (await LoadWithoutAttempts(context, row, CancellationToken.None)).Slots;
            if (stored.ListComplete(slots).Exists(judge => judge.Member == user))
            {
                return new TeamRefusal.EstimatesComplete();
            }

            await context.Db.Estimates.Where(
                estimateRow => estimateRow.AssessmentId == assessment && estimateRow.MemberId == user)
                .ExecuteDeleteAsync();
            await DeletionLog.Add(context.Db, DeletionKind.Estimates, assessment, context.Now, item: user.ToString());
            return new Done();
        }, cancel);

    /// <summary>Lists recent active assessments where estimating has started and still needs this member.</summary>
    public Task<IReadOnlyList<(Guid Assessment, string Title)>?> ListPending(
        Guid user, Guid teamId, CancellationToken cancel = default) =>
        authorizer.Read<IReadOnlyList<(Guid Assessment, string Title)>>(
            user, teamId, TeamRight.Review, async context => await LoadPending(context, cancel), cancel);

    /// <summary>Determines whether any candidate has finished, not counting colleagues.</summary>
    internal static Task<bool> HasScores(TeamContext context, Guid assessment) =>
        GradedAttempts.QueryFinishedIds(context.Db, assessment, context.Now)
            .AnyAsync(session => !context.Db.Candidates.Any(row => row.SessionId == session && row.IsColleague));

    internal static string DescribeTiming(bool followsScores) =>
        followsScores ? "when there were scores to see" : "before any candidate had finished";

    private static async Task Replace(
        TeamContext context, Guid assessment, ImmutableArray<SetSlot> slots, int slot, int estimate)
    {
        var own = context.Db.Estimates
            .Where(row => row.AssessmentId == assessment && row.MemberId == context.User && row.Slot == slot);
        if (await own.AnyAsync(row => row.Estimate == estimate))
        {
            return;
        }

        var before = await StoredEstimates.Load(context.Db, assessment, CancellationToken.None);
        await own.ExecuteDeleteAsync();
        context.Db.Estimates.Add(new EstimateRow
        {
            AssessmentId = assessment,
            MemberId = context.User,
            Slot = slot,
            Estimate = estimate,
            FollowsScores = await HasScores(context, assessment),
        });
        await context.Db.SaveChangesAsync();

        var after = await StoredEstimates.Load(context.Db, assessment, CancellationToken.None);
        if (after.ListComplete(slots).Find(judge => judge.Member == context.User) is { } completed)
        {
            await FinalResultPublisher.FlagGroups(context, assessment);
            await context.WriteAuditEntry(TeamAction.Estimated, assessment, new AuditDetails
            {
                Detail = DescribeTiming(completed.FollowsScores),
                Before = DescribePassingScore(before.ComputePassingScore(slots)),
                After = DescribePassingScore(after.ComputePassingScore(slots)),
            });
        }
    }

    private static string? DescribePassingScore(CutScore? score) =>
        score is null ? null : string.Create(CultureInfo.InvariantCulture, $"{score.Points:0.#} points");

    private static int? FindEstimate(MemberEstimates? member, SetSlot slot)
    {
        if (member is not null && member.Estimates.TryGetValue(slot.Number, out var estimate))
        {
            return estimate;
        }

        return null;
    }

    /// <summary>Lists the questions that can fill a part of the set, by level.</summary>
    private static List<SnapshotItem> ListPool(SetSnapshot set, SetPart part)
    {
        if (part is DrawnPart draw)
        {
            return [.. SetSampler.GetPool(set, draw).OrderBy(item => item.Level)];
        }

        return [.. set.Items.Where(item => part.IsQuestion(item.Question))];
    }

    /// <summary>Loads the set and its corrections without any attempts.</summary>
    private Task<StoredAttempts> LoadWithoutAttempts(
        TeamContext context, AssessmentRow row, CancellationToken cancel) =>
        attempts.LoadStored(
            context.Db,
            row,
            GradedAttempts.QueryFinishedIds(context.Db, row.Id, context.Now),
            only: _ => false,
            cancel);

    private async Task<List<(Guid, string)>> LoadPending(TeamContext context, CancellationToken cancel)
    {
        var undecided = context.Db.Candidates.Where(
            row => row.SessionId != null && row.Name != null && !row.IsColleague && row.Decision == Decision.Open);
        var inProgress = await context.QueryAssessments()
            .Where(row => row.PassingScore == null && context.Db.Estimates.Any(item => item.AssessmentId == row.Id))
            .Where(row => row.Terms.ClosesAt > context.Now || undecided.Any(item => item.AssessmentId == row.Id))
            .OrderByDescending(row => row.Id)
            .Take(MaxPending)
            .ToListAsync(cancel);
        var pending = new List<(Guid, string)>();
        foreach (var row in inProgress)
        {
            var estimates = await StoredEstimates.Load(context.Db, row.Id, cancel);
            var complete = estimates.ListComplete((await LoadWithoutAttempts(context, row, cancel)).Slots);
            var own = estimates.Judges.FirstOrDefault(judge => judge.Member == context.User);
            var isNeeded = own is null ? complete.Count < CutScore.MinJudges : !complete.Contains(own);
            if (isNeeded)
            {
                pending.Add((row.Id, row.Terms.Title));
            }
        }

        return pending;
    }

    private async Task<EstimateOverview> BuildSheet(
        TeamContext context, StoredAttempts stored, CancellationToken cancel)
    {
        var estimates = await StoredEstimates.Load(context.Db, stored.Assessment.Id, cancel);
        var memberEmails = await context.Db.Members.Where(member => member.TeamId == context.TeamId)
            .Join(
                context.Db.Accounts,
                member => member.UserId,
                account => account.Id,
                (_, account) => new { account.Id, account.Email })
            .ToDictionaryAsync(member => member.Id, member => member.Email, cancel);
        var done = estimates.ListComplete(stored.Slots);
        var own = estimates.Judges.FirstOrDefault(judge => judge.Member == context.User);
        var unfinishedCount = estimates.Judges.Except(done).Count(judge => memberEmails.ContainsKey(judge.Member));
        var canSeeOthers = own is not null && unfinishedCount == 0 && done.Count >= CutScore.MinJudges;
        var others = canSeeOthers ? done.FindAll(judge => judge != own) : [];
        var slots = new List<SlotEstimate>();
        foreach (var slot in stored.Slots)
        {
            slots.Add(new SlotEstimate(
                slot,
                await LoadQuestions(context.Db, stored, slot.Part, cancel),
                FindEstimate(own, slot),
                [.. others.Select(judge => judge.Estimates[slot.Number])]));
        }

        var otherEmails = others.Select(judge => memberEmails.GetValueOrDefault(judge.Member));
        return new EstimateOverview([.. slots], [.. otherEmails], done.Count, unfinishedCount);
    }

    private async Task<ImmutableArray<Question>> LoadQuestions(
        InterviewDb db, StoredAttempts stored, SetPart part, CancellationToken cancel)
    {
        var pool = ListPool(stored.Set, part);
        var questions = new List<Question>();
        var evenlySpacedIndexes = Enumerable.Range(0, MaxExamples)
            .Select(example => example * (pool.Count - 1) / (MaxExamples - 1))
            .Distinct();
        foreach (var index in evenlySpacedIndexes)
        {
            var corrections = stored.GetCorrections(pool[index].ContentHash);
            if (corrections.IsEmpty)
            {
                questions.Add(await attempts.LoadQuestion(db, pool[index], cancel));
            }
            else
            {
                questions.Add(corrections[^1].Text);
            }
        }

        return [.. questions];
    }
}
