using Interview.Data.Model;
using Interview.Data.Teams.Assessing;
using Interview.Data.Teams.Sets;
using Microsoft.EntityFrameworkCore;

namespace Interview.Data.Teams.Marking;

/// <summary>Loads only the answers that may need manual grading.</summary>
internal sealed class WrittenAnswers(GradedAttempts attempts)
{
    /// <summary>Loads an assessment's finished attempts, each with only the answers that may need grading.</summary>
    public Task<List<GradedAttempt>> Load(
        InterviewDb db, AssessmentRow assessment, DateTimeOffset now, CancellationToken cancel) =>
        Load(db, assessment, GradedAttempts.QueryFinishedIds(db, assessment.Id, now), cancel);

    /// <summary>Returns the given candidates whom the member must grade before seeing others' feedback.</summary>
    public async Task<HashSet<Guid>> ListBlindCandidates(
        TeamContext work, IQueryable<CandidateRow> candidates, CancellationToken cancel)
    {
        var hidden = new HashSet<Guid>();
        var assessments = work.Role.Allows(TeamRight.Review)
            ? await work.Db.Assessments.Where(
                row => candidates.Any(candidateRow => candidateRow.AssessmentId == row.Id))
                .ToListAsync(cancel)
            : [];
        foreach (var assessment in assessments)
        {
            if (await Graders.IsBlindGrader(work, assessment.Id, cancel))
            {
                var over = GradedAttempts.QueryFinishedIds(work.Db, assessment.Id, work.Now)
                    .Where(session => candidates.Any(candidateRow => candidateRow.SessionId == session));
                hidden.UnionWith((await Load(work.Db, assessment, over, cancel))
                    .Where(attempt => attempt.ListAwaitingGrade(work.User).Any())
                    .Select(attempt => attempt.Candidate!.Id));
            }
        }

        return hidden;
    }

    /// <summary>
    /// Determines whether a question may need manual grading. Older sets don't record question kinds.
    /// </summary>
    public static bool MayNeedGrading(FrozenItem item) => item.Kind is null or "open" or "code";

    private async Task<List<GradedAttempt>> Load(
        InterviewDb db, AssessmentRow assessment, IQueryable<Guid> over, CancellationToken cancel) =>
        (await attempts.LoadStored(db, assessment, over, MayNeedGrading, cancel)).Grade(drawsVariants: true);
}
