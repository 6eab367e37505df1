using Interview.Data.Teams.Assessing;
using Interview.Data.Teams.Items;
using Interview.Data.Teams.Marking;
using Microsoft.EntityFrameworkCore;

namespace Interview.Data.Teams.Reports;

/// <summary>Grades a whole attempt in one step, unlike <see cref="BlindGrading"/>, which goes by question.</summary>
public sealed class CandidateReviews
{
    /// <summary>The maximum length of a comment, in characters.</summary>
    public const int MaxCommentLength = TeamItems.MaxCommentLength;

    private readonly TeamAuthorizer _authorizer;
    private readonly GradedAttempts _attempts;

    internal CandidateReviews(TeamAuthorizer authorizer, GradedAttempts attempts)
    {
        _authorizer = authorizer;
        _attempts = attempts;
    }

    /// <summary>
    /// Submits a member's grades for a candidate's written answers, once, and then reveals others' grades. Submitting
    /// no grades records that the member is only reading.
    /// </summary>
    /// <param name="candidate">The candidate, whose attempt must be over.</param>
    /// <param name="marks">One grade per manually graded answer, or none.</param>
    /// <param name="comment">A comment on the whole attempt; may be empty.</param>
    /// <param name="cancel">Cancels the wait. A queued write still commits.</param>
    public Task<TeamOutcome> Submit(
        Guid user,
        Guid teamId,
        Guid candidate,
        IReadOnlyList<RubricGrade> marks,
        string comment,
        CancellationToken cancel = default) =>
        _authorizer.Write(user, teamId, TeamRight.Review, async work =>
        {
            if (comment.Length > MaxCommentLength)
            {
                return TeamOutcome.CommentTooLong;
            }

            var row = await work.QueryCandidate(candidate).SingleOrDefaultAsync();
            if (row is null)
            {
                return TeamOutcome.NotFound;
            }

            if (row.SessionId is not { } session)
            {
                return TeamOutcome.NotStarted;
            }

            await work.Db.LockSession(session);
            var assessment = await work.QueryAssessment(row.AssessmentId).SingleAsync();
            var finished = await _attempts.Load(work.Db, assessment, session, work.Now, CancellationToken.None);
            if (finished is not [var attempt])
            {
                return TeamOutcome.StillRunning;
            }

            return await Save(work, attempt, marks, comment);
        }, cancel);

    private static async Task<TeamOutcome> Save(
        TeamContext work, GradedAttempt attempt, IReadOnlyList<RubricGrade> marks, string comment)
    {
        if (attempt.Metadata.Reviews.Any(review => review.Reviewer == work.User))
        {
            return TeamOutcome.AlreadySubmitted;
        }

        if (attempt.Items.Any(item => item.IsBeingJudged))
        {
            return TeamOutcome.StillJudging;
        }

        if (marks.Count > 0 && !AreComplete(attempt, marks))
        {
            return TeamOutcome.InvalidGrades;
        }

        await GradeStore.Save(work, attempt, marks, comment);
        return TeamOutcome.Succeeded;
    }

    /// <summary>Determines whether every manually graded answer has a valid grade.</summary>
    private static bool AreComplete(GradedAttempt attempt, IReadOnlyList<RubricGrade> marks)
    {
        var gradableItems = attempt.Items.Where(item => item.TakesMarks).ToDictionary(item => item.Index);
        return marks.Select(mark => mark.Place).Order().SequenceEqual(gradableItems.Keys.Order())
            && marks.All(mark => mark.IsValidFor(gradableItems[mark.Place]));
    }
}
