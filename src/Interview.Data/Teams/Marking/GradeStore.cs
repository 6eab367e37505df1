using Interview.Data.Model;
using Interview.Data.Teams.Assessing;
using Interview.Data.Teams.Messages;
using Interview.Data.Teams.Reports;
using Interview.Data.Teams.Webhooks;
using Interview.Practice.Hiring;
using Microsoft.EntityFrameworkCore;

namespace Interview.Data.Teams.Marking;

/// <summary>
/// Saves a member's grades for an attempt. The caller must have locked the session and validated the grades.
/// </summary>
internal static class GradeStore
{
    /// <summary>Adds to or replaces the member's earlier grades and writes an audit entry.</summary>
    /// <param name="attempt">The attempt before these grades are applied.</param>
    /// <param name="comment">The member's comment on the whole attempt, or null to leave it unchanged.</param>
    public static async Task Save(
        TeamContext work, GradedAttempt attempt, IReadOnlyList<RubricGrade> marks, string? comment)
    {
        var candidate = attempt.Candidate!;
        var member = work.User;
        var items = attempt.Items.ToDictionary(item => item.Index);
        var before = attempt.Items.Select(item => item.FindGradeBy(member)).OfType<RubricGrade>().ToList();
        var mergedGrades = marks.Select(mark => mark with { IsThird = IsThirdGrade(items[mark.Place], member) })
            .UnionBy(before, mark => mark.Place)
            .OrderBy(mark => mark.Place);
        var reviewQuery = work.Db.Reviews.Where(row => row.CandidateId == candidate.Id && row.ReviewerId == member);
        comment ??= await reviewQuery.Select(row => row.Comment).SingleOrDefaultAsync() ?? "";
        await reviewQuery.ExecuteDeleteAsync();
        work.Db.Reviews.Add(new ReviewRow
        {
            CandidateId = candidate.Id,
            ReviewerId = member,
            Marks = RubricGrade.Serialize(mergedGrades),
            Comment = comment,
            At = work.Now,
        });
        if (marks.Count > 0)
        {
            await Graders.TrySetGrader(work.Db, candidate.AssessmentId, member, marks: true);
        }

        await RequestThirdGrade(work, attempt, marks);
        await FinalResultPublisher.FlagCandidate(work, candidate.Id);

        // Omit the points and the candidate from the log, or an owner who grades could see what's meant to be blind.
        var isChange = marks.Any(mark => before.Exists(reviewMark => reviewMark.Place == mark.Place));
        var detail = marks is [var only] ? items[only.Place].Question.Title : "";
        await work.WriteAuditEntry(
            isChange ? TeamAction.ChangedMark : TeamAction.MarkedAnswers,
            candidate.AssessmentId,
            new AuditDetails { Detail = detail });
    }

    /// <summary>Removes the grades of an answer that has changed, as it can in a reopened attempt.</summary>
    public static async Task Discard(InterviewDb db, Guid session, int index)
    {
        var candidate = db.Candidates.Where(row => row.SessionId == session).Select(row => row.Id);
        var reviews = db.Reviews.Where(row => candidate.Contains(row.CandidateId));
        foreach (var review in await reviews.ToListAsync())
        {
            var reviewQuery = reviews.Where(row => row.ReviewerId == review.ReviewerId);
            var marks = RubricGrade.Deserialize(review.Marks);
            if (marks is [var only] && only.Place == index && review.Comment.Length == 0)
            {
                // A review without grades would mean that the member chose not to grade.
                await reviewQuery.ExecuteDeleteAsync();
                continue;
            }

            var remainingJson = RubricGrade.Serialize(marks.Where(mark => mark.Place != index));
            await reviewQuery.ExecuteUpdateAsync(set => set.SetProperty(row => row.Marks, remainingJson));
        }
    }

    /// <summary>Notifies the other graders if these grades differ too much from another reviewer's.</summary>
    private static async Task RequestThirdGrade(
        TeamContext work, GradedAttempt attempt, IReadOnlyList<RubricGrade> marks)
    {
        var disagreeingReviewers = (
            from item in attempt.Items
            join mark in marks on item.Index equals mark.Place
            let others = item.Marks.RemoveAll(grade => grade.Reviewer == work.User)
            where others is [var other] && DoubleGrading.NeedThird(other.Mark.Found, mark.Found, item.Rubric.Length)
            select others[0].Reviewer).ToList();
        if (disagreeingReviewers.Count > 0)
        {
            var assessment = attempt.Candidate!.AssessmentId;
            var graders = await Graders.QueryIds(work.Db, assessment).ToListAsync();

            // A grader can give a third grade if at least one of the disagreements is with another reviewer.
            var thirdGraders = graders.FindAll(id => disagreeingReviewers.Exists(reviewer => reviewer != id));
            await TeamNotifications.NotifyGradesDue(work, assessment, thirdGraders);
        }
    }

    private static bool IsThirdGrade(AttemptItem item, Guid member) =>
        item.FindGradeBy(member)?.IsThird ?? item.NeedsThird;
}
