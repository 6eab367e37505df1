using System.Collections.Immutable;
using System.Text.Json;
using System.Text.Json.Serialization;
using Interview.Data.Model;
using Interview.Data.Teams.Assessing;
using Microsoft.EntityFrameworkCore;

namespace Interview.Data.Teams.Reports;

/// <summary>
/// Stores how well a candidate explained their assessment answers, for the interview room's form in earlier releases.
/// </summary>
public sealed class Openers
{
    private static readonly JsonSerializerOptions Json = new() { Converters = { new JsonStringEnumConverter() } };

    private readonly TeamAuthorizer _authorizer;
    private readonly GradedAttempts _attempts;
    private readonly IDbContextFactory<InterviewDb> _contexts;

    internal Openers(TeamAuthorizer authorizer, GradedAttempts attempts, IDbContextFactory<InterviewDb> contexts)
    {
        _authorizer = authorizer;
        _attempts = attempts;
        _contexts = contexts;
    }

    /// <summary>Returns an interview's team and candidate, or null unless the user is its interviewer.</summary>
    public async Task<(Guid TeamId, Guid Candidate)?> FindInterview(
        Guid interviewer, Guid session, CancellationToken cancel = default)
    {
        await using var db = await _contexts.CreateDbContextAsync(cancel);
        var found = await (
            from interview in db.CandidateInterviews
            where interview.SessionId == session && interview.InterviewerId == interviewer
            join candidate in db.Candidates on interview.CandidateId equals candidate.Id
            join assessment in db.Assessments on candidate.AssessmentId equals assessment.Id
            select new { assessment.OrganizationId, interview.CandidateId })
            .SingleOrDefaultAsync(cancel);
        return found is null ? null : (found.OrganizationId, found.CandidateId);
    }

    /// <summary>Records the interviewer's grade for how well the candidate explained one answer.</summary>
    /// <param name="user">The interviewer.</param>
    /// <param name="session">The id of the interview in the mock room.</param>
    /// <param name="index">The answer's position in the attempt.</param>
    /// <param name="mark">The grade, or null to clear it.</param>
    /// <param name="cancel">Cancels the wait. A queued write still commits.</param>
    public Task<TeamOutcome> SaveGrade(
        Guid user,
        Guid teamId,
        Guid candidate,
        Guid session,
        int index,
        OpenerGrade? mark,
        CancellationToken cancel = default) =>
        _authorizer.Write(user, teamId, TeamRight.Review, async work =>
        {
            if (mark is not null && !Enum.IsDefined(mark.Value))
            {
                return TeamOutcome.InvalidChoice;
            }

            if (!await HasAnswer(work, candidate, index, CancellationToken.None))
            {
                return TeamOutcome.NotFound;
            }

            var interviewQuery = work.Db.CandidateInterviews
                .Where(row => row.CandidateId == candidate && row.SessionId == session && row.InterviewerId == user);

            // The update locks the row until the transaction ends, so concurrent grades aren't lost.
            var locked = await interviewQuery
                .ExecuteUpdateAsync(rows => rows.SetProperty(row => row.Notes, row => row.Notes));
            if (locked == 0)
            {
                return TeamOutcome.NotFound;
            }

            var marks = ParseGrades(await interviewQuery.Select(row => row.OpenerMarks).SingleAsync());
            var changed = mark is { } given ? marks.SetItem(index, given) : marks.Remove(index);
            var json = JsonSerializer.Serialize(changed, Json);
            await interviewQuery.ExecuteUpdateAsync(rows => rows.SetProperty(row => row.OpenerMarks, json));
            return TeamOutcome.Succeeded;
        }, cancel);

    /// <summary>Parses an interview's stored grades, keyed by answer index.</summary>
    internal static ImmutableDictionary<int, OpenerGrade> ParseGrades(string? json) =>
        JsonSerializer.Deserialize<ImmutableDictionary<int, OpenerGrade>>(json ?? "{}", Json)!;

    private async Task<bool> HasAnswer(TeamContext work, Guid candidate, int index, CancellationToken cancel)
    {
        var row = await work.QueryCandidate(candidate).SingleOrDefaultAsync(cancel);
        if (row?.SessionId is not { } session)
        {
            return false;
        }

        var assessment = await work.QueryAssessment(row.AssessmentId).SingleOrDefaultAsync(cancel);
        if (assessment is null)
        {
            return false;
        }

        var finished = await _attempts.Load(work.Db, assessment, session, work.Now, cancel);
        return finished is [var attempt] && attempt.Items.Any(item => item.Index == index && item.Response is not null);
    }
}
