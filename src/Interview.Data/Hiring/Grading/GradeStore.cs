using Interview.Data.Hiring.Assessing;
using Interview.Data.Hiring.Messages;
using Interview.Data.Hiring.Reports;
using Interview.Data.Hiring.Webhooks;
using Interview.Data.Model;
using Interview.Practice.Hiring;
using Microsoft.EntityFrameworkCore;

namespace Interview.Data.Hiring.Grading;

/// <summary>
/// Saves a member's grade for an answer. The caller must have locked the session and validated the grade.
/// </summary>
internal static class GradeStore
{
    /// <summary>Adds or replaces the member's grade for one answer, and writes an audit entry.</summary>
    /// <param name="attempt">The attempt before this grade is applied.</param>
    public static async Task Save(TeamContext context, GradedAttempt attempt, RubricGrade grade)
    {
        var candidate = attempt.Candidate!;
        var member = context.User;
        var answer = attempt.Items.Single(item => item.Index == grade.Index);
        var before = attempt.Items.Select(item => item.FindGradeBy(member)).OfType<RubricGrade>().ToList();
        var mergedGrades = before.Where(givenGrade => givenGrade.Index != grade.Index)
            .Append(grade with { IsThird = IsThirdGrade(answer, member) })
            .OrderBy(givenGrade => givenGrade.Index);
        var reviewQuery = context.Db.Reviews.Where(row => row.CandidateId == candidate.Id && row.ReviewerId == member);
        var comment = await reviewQuery.Select(row => row.Comment).SingleOrDefaultAsync() ?? "";
        await reviewQuery.ExecuteDeleteAsync();
        context.Db.Reviews.Add(new ReviewRow
        {
            CandidateId = candidate.Id,
            ReviewerId = member,
            Grades = RubricGrade.Serialize(mergedGrades),
            Comment = comment,
            At = context.Now,
        });
        await Graders.TrySetGrader(context.Db, candidate.AssessmentId, member, shouldGrade: true);
        await RequestThirdGrade(context, candidate.AssessmentId, answer, grade);
        await FinalResultPublisher.FlagCandidate(context, candidate.Id);

        // Omit the points and the candidate from the log, or an owner who grades could see what's meant to be blind.
        var isChange = answer.FindGradeBy(member) is not null;
        await context.WriteAuditEntry(
            isChange ? TeamAction.ChangedMark : TeamAction.MarkedAnswers,
            candidate.AssessmentId,
            new AuditDetails { Detail = answer.Question.Title });
    }

    /// <summary>Removes the grades of an answer that has changed, as it can in a reopened attempt.</summary>
    public static async Task Discard(InterviewDb db, Guid session, int index)
    {
        var candidate = db.Candidates.Where(row => row.SessionId == session).Select(row => row.Id);
        var reviews = db.Reviews.Where(row => candidate.Contains(row.CandidateId));
        foreach (var review in await reviews.ToListAsync())
        {
            var reviewQuery = reviews.Where(row => row.ReviewerId == review.ReviewerId);
            var grades = RubricGrade.Deserialize(review.Grades);
            if (grades is [var only] && only.Index == index && review.Comment.Length == 0)
            {
                // A review without grades would mean that the member chose not to grade.
                await reviewQuery.ExecuteDeleteAsync();
                continue;
            }

            var remainingJson = RubricGrade.Serialize(grades.Where(givenGrade => givenGrade.Index != index));
            await reviewQuery.ExecuteUpdateAsync(set => set.SetProperty(row => row.Grades, remainingJson));
        }
    }

    /// <summary>Notifies the other graders if a grade differs too much from another reviewer's.</summary>
    private static async Task RequestThirdGrade(
        TeamContext context, Guid assessment, AttemptItem answer, RubricGrade grade)
    {
        var others = answer.Grades.RemoveAll(givenGrade => givenGrade.Reviewer == context.User);
        if (others is [var other] && DoubleGrading.NeedThird(other.Grade.Found, grade.Found, answer.Rubric.Length))
        {
            var graders = await Graders.QueryIds(context.Db, assessment).ToListAsync();
            await TeamNotifications.NotifyGradesDue(context, assessment, graders.FindAll(id => id != other.Reviewer));
        }
    }

    private static bool IsThirdGrade(AttemptItem item, Guid member) =>
        item.FindGradeBy(member)?.IsThird ?? item.NeedsThird;
}
