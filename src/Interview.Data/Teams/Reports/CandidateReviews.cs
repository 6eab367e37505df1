using Interview.Data.Teams.Assessing;
using Interview.Data.Teams.Marking;
using Microsoft.EntityFrameworkCore;

namespace Interview.Data.Teams.Reports;

/// <summary>Takes the marks of a whole attempt at once; <see cref="BlindMarking"/> goes question by question.</summary>
public sealed class CandidateReviews
{
    /// <summary>The longest comment, in characters.</summary>
    public const int CommentMost = 4000;

    private readonly TeamAuthorizer _authorizer;
    private readonly GradedAttempts _papers;

    internal CandidateReviews(TeamAuthorizer authorizer, GradedAttempts papers)
    {
        (_authorizer, _papers) = (authorizer, papers);
    }

    /// <summary>
    /// Marks the answers in a candidate's own words, once: the member then sees what others found. Without marks, the
    /// member only reads, and says so by this.
    /// </summary>
    /// <param name="user">Who marks.</param>
    /// <param name="organization">Whose assessment it is.</param>
    /// <param name="candidate">The candidate, whose attempt must be over.</param>
    /// <param name="marks">One for each such answer, or none.</param>
    /// <param name="comment">What else to say; may be empty.</param>
    /// <param name="cancel">Cancels the wait. A queued write still commits.</param>
    public Task<bool> Mark(
        Guid user,
        Guid organization,
        Guid candidate,
        IReadOnlyList<ReviewMark> marks,
        string comment,
        CancellationToken cancel = default) =>
        _authorizer.Write(user, organization, TeamRight.Review, async work =>
        {
            if (comment.Length > CommentMost
                || await work.QueryCandidate(candidate).SingleOrDefaultAsync() is not { SessionId: { } session } row)
            {
                return false;
            }

            await work.Db.LockSession(session);
            var assessment = await work.QueryAssessment(row.AssessmentId).SingleAsync();
            return await _papers.Load(work.Db, assessment, session, work.Now, CancellationToken.None) is [var paper]
                && !paper.Sitting.Reviews.Any(review => review.Reviewer == user)
                && !paper.Items.Any(item => item.IsBeingJudged)
                && (marks.Count == 0 || AreComplete(paper, marks))
                && await GradeStore.Save(work, paper, marks, comment);
        }, cancel);

    /// <summary>Whether each answer that takes marks has one that fits it.</summary>
    private static bool AreComplete(GradedAttempt paper, IReadOnlyList<ReviewMark> marks)
    {
        var open = paper.Items.Where(item => item.TakesMarks).ToDictionary(item => item.Place);
        return marks.Select(mark => mark.Place).Order().SequenceEqual(open.Keys.Order())
            && marks.All(mark => mark.IsValidFor(open[mark.Place]));
    }
}
