using System.Collections.Immutable;
using System.Text.Json;
using System.Text.Json.Serialization;
using Interview.Data.Model;
using Interview.Data.Teams.Assessing;
using Microsoft.EntityFrameworkCore;

namespace Interview.Data.Teams.Reports;

/// <summary>
/// Selects the assessment answers that an interview opens with, and stores how well they were explained.
/// </summary>
public sealed class Openers
{
    /// <summary>The maximum number of answers that an interview opens with.</summary>
    public const int MaxCount = 3;

    private static readonly JsonSerializerOptions Json = new() { Converters = { new JsonStringEnumConverter() } };

    private readonly TeamAuthorizer _authorizer;
    private readonly GradedAttempts _attempts;
    private readonly IDbContextFactory<InterviewDb> _contexts;

    internal Openers(TeamAuthorizer authorizer, GradedAttempts attempts, IDbContextFactory<InterviewDb> contexts)
    {
        (_authorizer, _attempts, _contexts) = (authorizer, attempts, contexts);
    }

    /// <summary>
    /// Returns the answers to open an interview with, without reviewers' scores; null until the attempt ends.
    /// </summary>
    public Task<OpenerList?> GetForCandidate(
        Guid user, Guid organization, Guid candidate, CancellationToken cancel = default) =>
        _authorizer.Read(user, organization, TeamRight.Read, work => Load(work, candidate, cancel), cancel);

    /// <summary>
    /// Selects up to <see cref="MaxCount"/> opening answers by position. An empty list restores the suggestions.
    /// </summary>
    public Task<TeamOutcome> Choose(
        Guid user, Guid organization, Guid candidate, IReadOnlyList<int> places, CancellationToken cancel = default) =>
        _authorizer.Write(user, organization, TeamRight.Review, async work =>
        {
            if (places.Count > MaxCount)
            {
                return TeamOutcome.TooManyOpeners;
            }

            if (await Load(work, candidate, CancellationToken.None) is not { } list)
            {
                return TeamOutcome.NotFound;
            }

            if (!places.All(place => list.Answers.Any(item => item.Place == place)))
            {
                return TeamOutcome.InvalidChoice;
            }

            var json = places.Count == 0 ? null : JsonSerializer.Serialize(places.Distinct());
            var updated = await InvitationStore.SetOpeners(work.QueryCandidate(candidate), json);
            return updated == 1 ? TeamOutcome.Succeeded : TeamOutcome.NotFound;
        }, cancel);

    /// <summary>
    /// Returns an interview's opening answers and their grades, or null unless the user is its interviewer.
    /// </summary>
    public async Task<RoomOpeners?> GetForInterview(Guid interviewer, Guid session, CancellationToken cancel = default)
    {
        await using var db = await _contexts.CreateDbContextAsync(cancel);
        var held = await (
            from interview in db.CandidateInterviews
            where interview.SessionId == session && interview.InterviewerId == interviewer
            join candidate in db.Candidates on interview.CandidateId equals candidate.Id
            join assessment in db.Assessments on candidate.AssessmentId equals assessment.Id
            select new { assessment.OrganizationId, interview.CandidateId, interview.OpenerMarks })
            .SingleOrDefaultAsync(cancel);
        if (held is null
            || await GetForCandidate(interviewer, held.OrganizationId, held.CandidateId, cancel) is not { } list)
        {
            return null;
        }

        var marks = ParseGrades(held.OpenerMarks);
        var marked = list.Answers.Where(item => marks.ContainsKey(item.Place));
        return new RoomOpeners(
            held.OrganizationId, held.CandidateId, [.. list.Chosen.UnionBy(marked, item => item.Place)], marks);
    }

    /// <summary>Records the interviewer's grade for how well the candidate explained one answer.</summary>
    /// <param name="user">The interviewer.</param>
    /// <param name="session">The id of the interview in the mock room.</param>
    /// <param name="place">The answer's position in the attempt.</param>
    /// <param name="mark">The grade, or null to clear it.</param>
    /// <param name="cancel">Cancels the wait. A queued write still commits.</param>
    public Task<TeamOutcome> SaveGrade(
        Guid user,
        Guid organization,
        Guid candidate,
        Guid session,
        int place,
        OpenerGrade? mark,
        CancellationToken cancel = default) =>
        _authorizer.Write(user, organization, TeamRight.Review, async work =>
        {
            if (!Enum.IsDefined(mark ?? OpenerGrade.Explained))
            {
                return TeamOutcome.InvalidChoice;
            }

            var list = await Load(work, candidate, CancellationToken.None);
            if (list is null || !list.Answers.Any(item => item.Place == place))
            {
                return TeamOutcome.NotFound;
            }

            var own = work.Db.CandidateInterviews
                .Where(row => row.CandidateId == candidate && row.SessionId == session && row.InterviewerId == user);

            // The update locks the row until the transaction ends, so concurrent grades aren't lost.
            var locked = await own.ExecuteUpdateAsync(rows => rows.SetProperty(row => row.Notes, row => row.Notes));
            if (locked == 0)
            {
                return TeamOutcome.NotFound;
            }

            var marks = ParseGrades(await own.Select(row => row.OpenerMarks).SingleAsync());
            var changed = mark is { } given ? marks.SetItem(place, given) : marks.Remove(place);
            var json = JsonSerializer.Serialize(changed, Json);
            await own.ExecuteUpdateAsync(rows => rows.SetProperty(row => row.OpenerMarks, json));
            return TeamOutcome.Succeeded;
        }, cancel);

    /// <summary>Parses an interview's stored grades, keyed by answer index.</summary>
    internal static ImmutableDictionary<int, OpenerGrade> ParseGrades(string? json) =>
        JsonSerializer.Deserialize<ImmutableDictionary<int, OpenerGrade>>(json ?? "{}", Json)!;

    private async Task<OpenerList?> Load(TeamContext work, Guid candidate, CancellationToken cancel)
    {
        if (await work.QueryCandidate(candidate).SingleOrDefaultAsync(cancel) is not { SessionId: { } session } row
            || await work.QueryAssessment(row.AssessmentId).SingleOrDefaultAsync(cancel) is not { } assessment
            || await _attempts.Load(work.Db, assessment, session, work.Now, cancel) is not [var attempt])
        {
            return null;
        }

        var answers = attempt.Unreviewed.Items.RemoveAll(item => item.Response is null);
        var places = JsonSerializer.Deserialize<int[]>(row.Openers ?? "[]")!;
        var chosen = answers.RemoveAll(item => !places.Contains(item.Place));
        return new OpenerList(answers, chosen.IsEmpty ? OpenerSelector.Suggest(answers) : chosen);
    }
}
