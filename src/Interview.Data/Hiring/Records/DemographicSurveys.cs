using System.Collections.Immutable;
using Interview.Data.Hiring.Assessing;
using Interview.Data.Hiring.Reports;
using Interview.Data.Model;
using Interview.Data.Writing;
using Interview.Practice.Hiring;
using Microsoft.EntityFrameworkCore;

namespace Interview.Data.Hiring.Records;

/// <summary>Tallies the demographic survey that candidates answer after a decision. Only counts are stored.</summary>
public sealed class DemographicSurveys(
    ITransactionRunner transactions, IDbContextFactory<InterviewDb> contexts, TeamAuthorizer authorizer)
{
    /// <summary>The name of the counter for candidates who received a decision and were later deleted.</summary>
    private const string DeletedCounter = "";

    /// <summary>
    /// Returns whether a link's candidate has answered the demographic survey, or null if not eligible.
    /// </summary>
    public async Task<bool?> HasAnswered(string key, CancellationToken cancel = default)
    {
        await using var db = await contexts.CreateDbContextAsync(cancel);
        return await QueryEligibleCandidate(db, key)
            .Select(row => (bool?)row.HasAnsweredGroups)
            .SingleOrDefaultAsync(cancel);
    }

    /// <summary>Adds a candidate's survey answers to the counts, once.</summary>
    /// <param name="key">The secret part of the link.</param>
    /// <param name="answers">The selected groups, keyed by question name. Any question can be omitted.</param>
    /// <param name="cancel">Cancels the wait. A queued write still commits.</param>
    public Task<Result<Done>> Submit(
        string key, IReadOnlyDictionary<string, string> answers, CancellationToken cancel = default) =>
        transactions.Run<Result<Done>>(async db =>
        {
            var counters = GroupQuestion.All
                .Where(question => answers.TryGetValue(question.Name, out var group)
                    && question.Groups.Contains(group, StringComparer.Ordinal))
                .Select(question => question.GetCounterName(answers[question.Name]))
                .ToList();
            if (counters.Count == 0 || counters.Count != answers.Count)
            {
                return new TeamRefusal.InvalidChoice();
            }

            var unanswered = QueryEligibleCandidate(db, key).Where(row => !row.HasAnsweredGroups);
            var updated = await InvitationStore.SetSurveyAnswered(unanswered);
            if (updated == 0)
            {
                var isEligible = await QueryEligibleCandidate(db, key).AnyAsync();
                return isEligible ? new TeamRefusal.AlreadySubmitted() : new Refusal.NotFound();
            }

            var candidate = await QueryEligibleCandidate(db, key).SingleAsync();
            var told = candidate.SentDecision ?? (await FindDecidedInterview(db, candidate.Id))?.SentDecision;
            foreach (var counter in counters)
            {
                await IncrementCounter(db, candidate.AssessmentId, told == Decision.Advance, counter);
            }

            return new Done();
        }, cancel);

    /// <summary>
    /// Returns advancement rates by demographic group. The list is empty until the assessment closes.
    /// </summary>
    public Task<IReadOnlyList<GroupTable>?> GetRates(
        Guid user, Guid teamId, Guid assessment, CancellationToken cancel = default) =>
        authorizer.Read<IReadOnlyList<GroupTable>?>(user, teamId, TeamRight.Curate, async context =>
        {
            if (await context.QueryAssessment(assessment).SingleOrDefaultAsync(cancel) is not { } found)
            {
                return null;
            }

            var counts = await context.Db.GroupCounts.Where(row => row.AssessmentId == assessment).ToListAsync(cancel);
            if (counts.Count == 0 || context.Now < found.Terms.ClosesAt)
            {
                return [];
            }

            var decided = QueryDecidedInterviews(context.Db);
            var decisions = await context.Db.Candidates
                .Where(row => row.AssessmentId == assessment && !row.IsColleague)
                .Select(row => row.Decision != Decision.Open
                    ? row.Decision
                    : decided.Where(interview => interview.CandidateId == row.Id)
                        .OrderBy(interview => interview.Id)
                        .Select(interview => (Decision?)interview.Decision)
                        .FirstOrDefault())
                .ToListAsync(cancel);
            var everyone = new GroupCount(
                decisions.Count(decision => decision == Decision.Advance) + GetCount(DeletedCounter).Advanced,
                decisions.Count(decision => decision == Decision.Decline) + GetCount(DeletedCounter).Declined);

            return [.. GroupQuestion.All.Select(BuildTable).Where(IsShown)];

            GroupTable BuildTable(GroupQuestion question)
            {
                var groups = question.Groups.ToDictionary(
                    group => group, group => GetCount(question.GetCounterName(group)), StringComparer.Ordinal);
                return new GroupTable(question, ComputeRates(everyone, groups));
            }

            GroupCount GetCount(string counter) => new(
                counts.Find(row => row.Name == counter && row.IsAdvanced)?.Count ?? 0,
                counts.Find(row => row.Name == counter && !row.IsAdvanced)?.Count ?? 0);
        }, cancel);

    /// <summary>Counts a deleted candidate's decision, because survey answers are weighted by all decisions.</summary>
    internal static async Task CountDeleted(InterviewDb db, CandidateRow row)
    {
        var decision = row.Decision;
        if (decision == Decision.Open && row.SessionId is not null)
        {
            decision = (await FindDecidedInterview(db, row.Id))?.Decision ?? Decision.Open;
        }

        if (!row.IsColleague && decision != Decision.Open)
        {
            await IncrementCounter(db, row.AssessmentId, decision == Decision.Advance, DeletedCounter);
        }
    }

    /// <summary>Finds the interview whose decision stands in for that of a test without one.</summary>
    internal static Task<LiveInterviewRow?> FindDecidedInterview(InterviewDb db, Guid record) =>
        QueryDecidedInterviews(db).OrderBy(row => row.Id).FirstOrDefaultAsync(row => row.CandidateId == record);

    private static IQueryable<LiveInterviewRow> QueryDecidedInterviews(InterviewDb db) =>
        db.LiveInterviews.Where(row => row.Decision != Decision.Open && row.CanceledAt == null);

    private static ImmutableArray<GroupRate> ComputeRates(GroupCount everyone, Dictionary<string, GroupCount> groups) =>
    [
        .. AdverseImpact.Compute(everyone, groups).Select(impact => new GroupRate(
            impact.Group,
            impact.Answers,
            impact.Rate,
            impact.Ratio,
            impact.PValue,
            impact.IsBigGap,
            impact.MayBeChance)),
    ];

    private static bool IsShown(GroupTable table) => !table.Groups.IsEmpty;

    private static IQueryable<CandidateRow> QueryEligibleCandidate(InterviewDb db, string key)
    {
        var hash = LinkKey.Hash(key);
        var told = QueryDecidedInterviews(db).Where(row => row.DecisionSentAt != null).Select(row => row.CandidateId);
        return db.Candidates.Where(row => row.KeyHash == hash && !row.IsColleague)
            .Where(row => row.DecisionSentAt != null || (row.Decision == Decision.Open && told.Contains(row.Id)))
            .Where(row => db.Assessments.Any(
                assessment => assessment.Id == row.AssessmentId && !assessment.Terms.SkipsDemographicSurvey));
    }

    private static async Task IncrementCounter(InterviewDb db, Guid assessment, bool isAdvanced, string name)
    {
        // Lock the assessment, so that concurrent first answers for a group don't both insert its row.
        await db.Assessments.Where(row => row.Id == assessment)
            .ExecuteUpdateAsync(rows => rows.SetProperty(row => row.Version, row => row.Version));
        var updated = await db.GroupCounts
            .Where(row => row.AssessmentId == assessment && row.IsAdvanced == isAdvanced && row.Name == name)
            .ExecuteUpdateAsync(rows => rows.SetProperty(row => row.Count, row => row.Count + 1));
        if (updated == 0)
        {
            db.GroupCounts.Add(new() { AssessmentId = assessment, IsAdvanced = isAdvanced, Name = name, Count = 1 });
            await db.SaveChangesAsync();
        }
    }
}

/// <summary>The advancement rates for the groups in one demographic question.</summary>
/// <param name="Groups">The groups with enough responses, highest rate first.</param>
public sealed record GroupTable(GroupQuestion Question, ImmutableArray<GroupRate> Groups);

/// <summary>A demographic group's advancement rate and adverse impact statistics.</summary>
/// <param name="Answers">The number of candidates who self-identified with the group.</param>
/// <param name="Rate">The fraction of the group that advanced, from 0 to 1.</param>
/// <param name="Ratio">The impact ratio: this group's rate divided by the highest group's.</param>
/// <param name="PValue">The probability of a gap this large arising by chance.</param>
/// <param name="IsBigGap">Whether the ratio is under four fifths.</param>
/// <param name="MayBeChance">Whether the gap could be due to chance.</param>
public sealed record GroupRate(
    string Group, int Answers, double Rate, double Ratio, double PValue, bool IsBigGap, bool MayBeChance);
