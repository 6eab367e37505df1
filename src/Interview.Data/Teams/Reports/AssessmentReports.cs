using Interview.Data.Model;
using Interview.Data.Teams.Assessing;
using Interview.Data.Teams.Marking;
using Microsoft.EntityFrameworkCore;

namespace Interview.Data.Teams.Reports;

/// <summary>What a team learns from its assessments.</summary>
public sealed class AssessmentReports
{
    private readonly TeamAuthorizer _authorizer;
    private readonly GradedAttempts _papers;
    private readonly CohortCache _cohorts;

    internal AssessmentReports(TeamAuthorizer authorizer, GradedAttempts papers, CohortCache cohorts)
    {
        _authorizer = authorizer;
        _papers = papers;
        _cohorts = cohorts;
    }

    /// <summary>Everybody whose attempt is over, the best first.</summary>
    public Task<IReadOnlyList<RankedCandidate>?> RankedCandidates(
        Guid user, Guid organization, Guid assessment, CancellationToken cancel = default) =>
        _authorizer.Read<IReadOnlyList<RankedCandidate>?>(user, organization, TeamRight.Read, async work =>
            await LoadScoreboard(work, assessment, cancel) is { } board ? [.. board.Ranking] : null, cancel);

    /// <summary>The ranking with all that it rests on.</summary>
    public Task<AssessmentStanding?> Standing(
        Guid user, Guid organization, Guid assessment, CancellationToken cancel = default) =>
        _authorizer.Read(user, organization, TeamRight.Read, async work =>
            await LoadScoreboard(work, assessment, cancel) is { } board
                ? board.Standing with { HasSingleGrader = await Graders.HasSingleGrader(work) }
                : null, cancel);

    /// <summary>What the answers say about the questions; those that need a look come first.</summary>
    /// <remarks>Whoever still has to mark answers would find the marks of others in the averages.</remarks>
    public Task<AssessmentStatistics?> Statistics(
        Guid user, Guid organization, Guid assessment, CancellationToken cancel = default) =>
        _authorizer.Read(user, organization, TeamRight.Read, async work =>
            (await LoadScoreboard(work, assessment, cancel))?.Statistics, cancel);

    /// <summary>All about one attempt; null before its end, and for a colleague of the trial group.</summary>
    public Task<CandidateReport?> Report(
        Guid user, Guid organization, Guid candidate, CancellationToken cancel = default) =>
        _authorizer.Read(user, organization, TeamRight.Read, async work =>
        {
            if (await work.QueryCandidate(candidate).SingleOrDefaultAsync(cancel)
                is not { SessionId: { } session, IsColleague: false } row)
            {
                return null;
            }

            var assessment = await work.QueryAssessment(row.AssessmentId).SingleAsync(cancel);
            return await _papers.Load(work.Db, assessment, session, work.Now, cancel) is [var paper]
                ? await BuildReport(work, await LoadScoreboard(work, assessment, cancel), paper, cancel)
                : null;
        }, cancel);

    /// <summary>Loads all attempts as the viewer is allowed to see them.</summary>
    internal Task<Scoreboard> LoadScoreboard(TeamContext work, AssessmentRow assessment, CancellationToken cancel) =>
        Scoreboard.Load(_cohorts, work, assessment, cancel);

    private static async Task<CandidateReport> BuildReport(
        TeamContext work, Scoreboard board, GradedAttempt paper, CancellationToken cancel)
    {
        var (id, seen, isBlind) = (paper.Candidate!.Id, board.RedactIfBlind(paper), board.IsBlind(paper));
        var reviews = await work.Db.Reviews
            .Where(review => review.CandidateId == id)
            .OrderBy(review => review.At)
            .Select(review => new
            {
                Row = review,
                By = work.Db.Accounts
                    .Where(account => account.Id == review.ReviewerId)
                    .Select(account => account.Email)
                    .FirstOrDefault(),
            })
            .ToListAsync(cancel);
        var evidence = await work.Db.Evidence
            .Where(row => row.CandidateId == id)
            .OrderBy(row => row.Id)
            .Select(row => new Evidence(row.At, row.Kind, row.Size))
            .ToListAsync(cancel);
        return new CandidateReport(
            board.Rank(paper),
            seen.Items,
            AttemptScores.TallyByTopic(seen, topic => topic),
            AttemptScores.TallyByLevel(seen),
            [.. evidence],
            isBlind,
            isBlind
                ? []
                : [.. reviews.Select(item =>
                    new Review(item.By, ReviewMark.Deserialize(item.Row.Marks), item.Row.Comment))])
        {
            Scale = board.Scale,
        };
    }

    private async Task<Scoreboard?> LoadScoreboard(TeamContext work, Guid assessment, CancellationToken cancel) =>
        await work.QueryAssessment(assessment).SingleOrDefaultAsync(cancel) is { } row
            ? await LoadScoreboard(work, row, cancel)
            : null;
}
