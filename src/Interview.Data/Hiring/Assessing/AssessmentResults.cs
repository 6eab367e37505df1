using Interview.Data.Hiring.Sets;
using Interview.Data.Model;
using Interview.Data.Sessions;
using Interview.Questions;
using Microsoft.EntityFrameworkCore;

namespace Interview.Data.Hiring.Assessing;

/// <summary>Builds the results that candidates see after an attempt, as limited by the assessment's terms.</summary>
public sealed class AssessmentResults(
    IDbContextFactory<InterviewDb> contexts, TimeProvider time, GradedAttempts attempts)
{
    /// <summary>Returns the result of an attempt taken in this browser, or null if it hasn't ended.</summary>
    /// <remarks>
    /// A question is shown only once none of the team's candidates can get it or has it open. Reserved
    /// questions are never shown, because other teams also use them.
    /// </remarks>
    public async Task<AssessmentResult?> Find(Guid browser, Guid candidate, CancellationToken cancel = default)
    {
        var now = time.GetNow();
        await using var db = await contexts.CreateDbContextAsync(cancel);
        var row = await db.Candidates.SingleOrDefaultAsync(
            row => row.Id == candidate && row.BrowserId == browser, cancel);
        if (row?.SessionId is not { } session)
        {
            return null;
        }

        var assessment =
            await db.Assessments.SingleAsync(assessmentRow => assessmentRow.Id == row.AssessmentId, cancel);
        if (await attempts.Load(db, assessment, session, now, cancel) is not [var attempt])
        {
            return null;
        }

        // Hide the score while typed text still counts, or a candidate could try answers until one is right.
        var storedSession = await db.Sessions.SingleAsync(sessionRow => sessionRow.Id == session, cancel);
        var view = storedSession.AcceptsText(now) ? CandidateView.Nothing : assessment.Terms.Shows;
        var showsPoints = view != CandidateView.Nothing && attempt.IsScored;
        var result = new AssessmentResult(
            showsPoints ? attempt.Points : null, showsPoints ? attempt.MaxPoints : null, [])
        {
            Session = session,
            Reserved = attempt.Items.Count(item => QuestionIds.IsReserved(item.Question.Id)),
            QuestionCount = attempt.Items.Length,
            Answered = attempt.Items.Count(item => item.Response is not null),
            HasLateText = attempt.Items.Any(item => item.Uncounted?.Late is not null),
            RanOutOfTime = storedSession.EndedAt(now) == storedSession.Deadline,
        };
        if (view != CandidateView.Answers || now < assessment.Terms.ClosesAt)
        {
            return result;
        }

        var inUse = await ListQuestionsInUse(db, assessment.TeamId, now, cancel);
        var unreserved = attempt.Items.RemoveAll(item => QuestionIds.IsReserved(item.Question.Id));
        var shown = unreserved.RemoveAll(item => inUse.Contains(item.Question.Id) || inUse.Contains(item.Solution.Id));
        return result with { Items = shown, Withheld = unreserved.Length - shown.Length };
    }

    /// <summary>Lists the IDs of all questions in assessments that can still be started or are being taken.</summary>
    internal static async Task<HashSet<string>> ListQuestionsInUse(
        InterviewDb db, Guid teamId, DateTimeOffset now, CancellationToken cancel)
    {
        var deadlineCutoff = now - TypedAnswers.Grace;
        var running = db.Sessions.Where(session => session.FinishedAt == null && session.Deadline > deadlineCutoff);
        var sets = await db.Assessments
            .Where(row => row.TeamId == teamId)
            .Where(row => row.Terms.ClosesAt > now || db.Candidates.Any(
                candidateRow => candidateRow.AssessmentId == row.Id
                    && running.Any(session => session.Id == candidateRow.SessionId)))
            .SelectMany(row => db.SetVersions, (row, version) => new { Test = row, Version = version })
            .Where(pair => pair.Version.SetId == pair.Test.SetId
                && pair.Version.Number >= pair.Test.Version
                && pair.Version.Number <= (pair.Test.UpdatedVersion ?? pair.Test.Version))
            .Select(pair => pair.Version.Frozen)
            .ToListAsync(cancel);
        return sets.SelectMany(set => SetSnapshot.Deserialize(set).Items, (_, item) => item.Question)
            .ToHashSet(StringComparer.Ordinal);
    }
}
