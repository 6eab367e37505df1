using System.Security.Cryptography;
using Interview.Data.Hiring.Assessing;
using Interview.Data.Hiring.Reports;
using Microsoft.EntityFrameworkCore;

namespace Interview.Data.Hiring.Grading;

/// <summary>Grades answers question by question, with names, scores, and others' grades hidden.</summary>
public sealed class BlindGrading(
    TeamAuthorizer authorizer, GradedAttempts gradedAttempts, WrittenAnswers written, CohortCache cohorts)
{
    /// <summary>Up to this size, reading assessments together is cheaper than checking each one's cache.</summary>
    private const int MaxBatchedCandidates = 200;


    /// <summary>Lists the assessments with answers that a member needs to grade, newest first.</summary>
    public Task<IReadOnlyList<PendingGrades>?> ListPending(
        Guid user, Guid teamId, CancellationToken cancel = default) =>
        authorizer.Read<IReadOnlyList<PendingGrades>>(user, teamId, TeamRight.Review, async context =>
        {
            var assessments = Graders.QueryAssignedAssessments(context).Where(row => row.Terms.KeepUntil > context.Now);
            var large = await assessments.Where(row => context.Db.Candidates.Any(
                candidate => candidate.AssessmentId == row.Id && candidate.Number > MaxBatchedCandidates))
                .ToListAsync(cancel);
            var largeIds = large.ConvertAll(row => row.Id);
            var small = await gradedAttempts.ListStored(
                context, assessments.Where(row => !largeIds.Contains(row.Id)), WrittenAnswers.MayNeedGrading, cancel);
            var counts = small.ToDictionary(
                stored => stored.Assessment,
                stored => stored.Grade(drawsVariants: false).Sum(graded => graded.ListAwaitingGrade(user).Count()));
            foreach (var row in large)
            {
                counts[row] = (await cohorts.Load(context, row, cancel)).CountAwaitingGrade(user);
            }

            return
            [
                .. from count in counts
                   where count.Value > 0
                   orderby count.Key.Id descending
                   select new PendingGrades(count.Key.Id, count.Key.Terms.Title, count.Value),
            ];
        }, cancel);

    /// <summary>Lists the answers that a member has graded or can grade, grouped by question in set order.</summary>
    public Task<IReadOnlyList<GradingBatch>?> ListByQuestion(
        Guid user, Guid teamId, Guid assessment, CancellationToken cancel = default) =>
        authorizer.Read<IReadOnlyList<GradingBatch>?>(user, teamId, TeamRight.Review, async context =>
        {
            var row = await context.QueryAssessment(assessment).SingleOrDefaultAsync(cancel);
            if (row is null)
            {
                return null;
            }

            var attempts = await written.Load(context.Db, row, context.Now, cancel);
            return GroupByQuestion(await gradedAttempts.Revise(context.Db, attempts, cancel), user);
        }, cancel);

    /// <summary>Saves or updates a member's grade for one answer, unless it needs no more grades.</summary>
    /// <param name="user">The member, who becomes one of the assessment's graders.</param>
    /// <param name="attempt">The attempt ID from <see cref="BlindAnswer"/>.</param>
    public Task<Result<Done>> SaveGrade(
        Guid user,
        Guid teamId,
        Guid assessment,
        Guid attempt,
        RubricGrade grade,
        CancellationToken cancel = default) =>
        authorizer.Write(user, teamId, TeamRight.Review, async context =>
        {
            var row = await context.QueryAssessment(assessment).SingleOrDefaultAsync();
            if (row is null)
            {
                return new Refusal.NotFound();
            }

            // If two members submit the last grade concurrently, the lock lets the second see that it isn't needed.
            await context.Db.LockSession(attempt);
            if (await gradedAttempts.Load(
                context.Db, row, attempt, context.Now, CancellationToken.None) is not [var graded])
            {
                return new TeamRefusal.GradeNotNeeded();
            }

            var answer = ListGradable(graded, user).FirstOrDefault(item => item.Index == grade.Index);
            if (answer is null)
            {
                return new TeamRefusal.GradeNotNeeded();
            }

            if (!grade.IsValidFor(answer))
            {
                return new TeamRefusal.InvalidGrades();
            }

            await GradeStore.Save(context, graded, grade);
            return new Done();
        }, cancel);

    private static IEnumerable<AttemptItem> ListGradable(GradedAttempt graded, Guid member) =>
        graded.Items.Where(item => item.TakesGrades && item.FindGradeBy(member) is not null)
            .Concat(graded.ListAwaitingGrade(member));

    private static List<GradingBatch> GroupByQuestion(List<GradedAttempt> attempts, Guid member)
    {
        var answers = attempts.SelectMany(
            graded => ListGradable(graded, member),
            (graded, item) => new BlindAnswer(graded.Session, item with { Score = null }, item.FindGradeBy(member)));
        var byQuestion = answers
            .GroupBy(answer => answer.Item.ContentHash, StringComparer.Ordinal)
            .OrderBy(group => group.Min(answer => answer.Item.Slot?.Number))
            .ThenBy(group => group.Key, StringComparer.Ordinal);
        return [.. byQuestion.Select(group => new GradingBatch(group.Key, [.. ShuffleWithGradedFirst(group, member)]))];
    }

    private static IOrderedEnumerable<BlindAnswer> ShuffleWithGradedFirst(
        IEnumerable<BlindAnswer> answers, Guid member) =>
        answers.OrderByDescending(answer => answer.Own is not null).ThenBy(answer => ComputeShuffleKey(member, answer));

    /// <summary>
    /// Gives each member and question a different order, so no candidate always follows the same one.
    /// </summary>
    private static long ComputeShuffleKey(Guid member, BlindAnswer answer) => BitConverter.ToInt64(SHA256.HashData(
        [.. member.ToByteArray(), .. answer.Attempt.ToByteArray(), .. BitConverter.GetBytes(answer.Item.Index)]));
}
