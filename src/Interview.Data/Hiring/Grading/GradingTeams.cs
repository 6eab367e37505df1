using Interview.Data.Hiring.Assessing;
using Interview.Data.Hiring.Messages;
using Interview.Data.Hiring.Webhooks;
using Interview.Data.Model;
using Microsoft.EntityFrameworkCore;

namespace Interview.Data.Hiring.Grading;

/// <summary>Manages an assessment's graders and the number of grades that each answer needs.</summary>
public sealed class GradingTeams(TeamAuthorizer authorizer, WrittenAnswers written)
{
    /// <summary>Returns the graders' progress and rate of agreement for an assessment.</summary>
    public Task<GradingReport?> GetReport(
        Guid user, Guid teamId, Guid assessment, CancellationToken cancel = default) =>
        authorizer.Read(user, teamId, TeamRight.Read, async context =>
        {
            var row = await context.QueryAssessment(assessment).SingleOrDefaultAsync(cancel);
            if (row is null)
            {
                return null;
            }

            return await BuildReport(context, row, cancel);
        }, cancel);

    /// <summary>
    /// Adds or removes a grader. Any eligible member can add another, but can remove only themselves.
    /// </summary>
    public Task<Result<Done>> SetGrader(
        Guid user,
        Guid teamId,
        Guid assessment,
        Guid grader,
        bool isWanted,
        CancellationToken cancel = default) =>
        authorizer.Write(user, teamId, TeamRight.Review, async context =>
        {
            var removesAnother = !isWanted && grader != user;
            if (removesAnother
                || !await context.QueryAssessment(assessment).AnyAsync()
                || !await Graders.QueryEligible(context.Db, assessment).AnyAsync(member => member.UserId == grader))
            {
                return new Refusal.NotFound();
            }

            if (!await Graders.TrySetGrader(context.Db, assessment, grader, isWanted))
            {
                return new Done();
            }

            await TeamNotifications.NotifyGradesDue(context, assessment, [grader]);
            var addition = grader == user ? TeamAction.StartedMarking : TeamAction.AskedMarker;
            await context.WriteAuditEntry(isWanted ? addition : TeamAction.StoppedMarking, assessment);
            return new Done();
        }, cancel);

    /// <summary>Sets whether one grade per answer is enough. Existing grades still count.</summary>
    public Task<Result<Done>> SetOneReviewer(
        Guid user, Guid teamId, Guid assessment, bool isWanted, CancellationToken cancel = default) =>
        authorizer.Write(user, teamId, TeamRight.Curate, async context =>
        {
            var updated = await context.QueryAssessment(assessment).Where(row => row.HasOneReviewer != isWanted)
                .ExecuteUpdateAsync(rows => rows.SetProperty(row => row.HasOneReviewer, isWanted));
            if (updated == 0)
            {
                var exists = await context.QueryAssessment(assessment).AnyAsync();
                return exists ? new Done() : new Refusal.NotFound();
            }

            await FinalResultPublisher.FlagAssessment(context, assessment);
            var details = new AuditDetails { Before = isWanted ? "2" : "1", After = isWanted ? "1" : "2" };
            await context.WriteAuditEntry(TeamAction.SetReviewers, assessment, details);
            return new Done();
        }, cancel);

    /// <summary>
    /// Returns the first two grades of each answer. If the viewer is a grader, skips answers they haven't graded yet.
    /// </summary>
    private static List<(ReviewerGrade One, ReviewerGrade Other)> ListGradePairs(
        IEnumerable<AttemptItem> answers, Guid? blindGrader) =>
    [
        .. answers
            .Where(item => CanSeeGrades(item, blindGrader))
            .Select(item => item.Grades.RemoveAll(grade => grade.Grade.IsThird))
            .Where(grades => grades.Length >= 2)
            .Select(grades => (grades[0], grades[1])),
    ];

    private static bool CanSeeGrades(AttemptItem item, Guid? blindGrader) =>
        blindGrader is null || item.GradesMissing == 0 || item.FindGradeBy(blindGrader.Value) is not null;

    /// <summary>Returns how many more rubric points a member awards than the other reviewer, on average.</summary>
    private static double? ComputeLeniency(List<(ReviewerGrade One, ReviewerGrade Other)> pairs, Guid member)
    {
        var swapped = pairs.Select(pair => (One: pair.Other, Other: pair.One));
        var pairsWithMemberFirst = pairs.Concat(swapped).Where(pair => pair.One.Reviewer == member);
        return pairsWithMemberFirst
            .Average(pair => (double?)(pair.One.Grade.Found.Length - pair.Other.Grade.Found.Length));
    }

    private async Task<GradingReport> BuildReport(
        TeamContext context, AssessmentRow assessment, CancellationToken cancel)
    {
        var attempts = await written.Load(context.Db, assessment, context.Now, cancel);
        var answers = attempts.SelectMany(attempt => attempt.Items).Where(item => item.TakesGrades).ToList();
        var graders = await Graders.QueryIds(context.Db, assessment.Id).ToHashSetAsync(cancel);
        var members = await Graders.QueryEligible(context.Db, assessment.Id)
            .OrderBy(member => member.JoinedAt)
            .Join(
                context.Db.Accounts,
                member => member.UserId,
                account => account.Id,
                (_, account) => new { account.Id, account.Email })
            .ToListAsync(cancel);
        var blindGrader = graders.Contains(context.User) ? context.User : (Guid?)null;
        var pairs = ListGradePairs(answers, blindGrader);
        var progress = members.Select(member => new GraderProgress(
            member.Id,
            member.Email,
            graders.Contains(member.Id),
            answers.Count(item => item.FindGradeBy(member.Id) is not null),
            attempts.Sum(attempt => attempt.ListAwaitingGrade(member.Id).Count()),
            ComputeLeniency(pairs, member.Id)));
        var questions = answers
            .OrderBy(item => item.Slot?.Number)
            .GroupBy(item => item.ContentHash, StringComparer.Ordinal)
            .Select(group => QuestionGrading.Of([.. group], ListGradePairs(group, blindGrader)));
        return new GradingReport(assessment.HasOneReviewer, [.. progress], [.. questions]);
    }
}
