using Interview.Data.Sessions;
using Interview.Data.Teams.Assessing;
using Interview.Data.Teams.Marking;
using Interview.Data.Teams.Messages;
using Interview.Data.Teams.People;
using Interview.Data.Teams.Reports;
using Microsoft.EntityFrameworkCore;

namespace Interview.Data.Teams.Rounds;

/// <summary>Lists a team's candidates with their tests and interviews.</summary>
/// <remarks>Rounds are redacted first, so that no filter, count, or order can depend on a hidden value.</remarks>
public sealed class CandidateLists(
    TeamAuthorizer authorizer, AssessmentReports reports, WrittenAnswers written, QuestionSnapshots snapshots)
{
    /// <summary>Returns a page of candidates, or null if the member can't see the query's test or set.</summary>
    public Task<CandidateList?> ListPage(
        Guid user, Guid teamId, CandidateQuery query, CancellationToken cancel = default) =>
        authorizer.Read(user, teamId, TeamRight.Read, async work =>
        {
            var reader = await CreateReader(work, cancel);
            var rounds = await ListRounds(work, reader, query, cancel);
            return rounds is null ? null : await BuildPage(work, reader, query, rounds, cancel);
        }, cancel);

    /// <summary>Lists those of the given rounds that the member can see, or returns null if there's none.</summary>
    public Task<IReadOnlyList<CandidateRound>?> FindRounds(
        Guid user, Guid teamId, IReadOnlyCollection<Guid> roundIds, CancellationToken cancel = default) =>
        authorizer.Read<IReadOnlyList<CandidateRound>?>(user, teamId, TeamRight.Read, async work =>
        {
            var interviewed = await work.QueryInterviews().Where(row => roundIds.Contains(row.Id))
                .Select(row => row.CandidateId)
                .ToListAsync(cancel);
            var reader = await CreateReader(work, cancel);
            var rounds = await reader.ListForRecords([.. roundIds, .. interviewed]);
            rounds.RemoveAll(round => !roundIds.Contains(round.Id));
            return rounds.Count == 0 ? null : rounds;
        }, cancel);

    private async Task<List<CandidateRound>?> ListRounds(
        TeamContext work, RoundReader reader, CandidateQuery query, CancellationToken cancel)
    {
        if (query.Test is { } test)
        {
            return reader.TestIds.Contains(test) ? await reader.ListForTest(test) : null;
        }

        if (query.Set is { } set)
        {
            var ranker = new InterviewRanker(work, snapshots, cancel);
            var exists = await work.QuerySets().AnyAsync(row => row.Id == set, cancel);
            return exists ? await ranker.Rank(await reader.ListInterviews(new(Set: set))) : null;
        }

        return await reader.ListForTeam();
    }

    private async Task<CandidateList> BuildPage(
        TeamContext work,
        RoundReader reader,
        CandidateQuery query,
        List<CandidateRound> rounds,
        CancellationToken cancel)
    {
        var statuses = new DecisionStatusReader(work, written, cancel);
        var loader = new ListedCandidateLoader(work, reader, cancel);
        var selection = await Select(work, query, rounds, loader, statuses);
        var hasSingleGrader = await Graders.HasSingleGrader(work);
        var overview = query.Test is { } test
            ? (await reader.LoadScoreboard(test)).Overview with { HasSingleGrader = hasSingleGrader }
            : null;
        var isGrouped = overview?.Scale.Line is not null && query.Order == CandidateOrder.Default;
        var undelivered = rounds.Where(round => round is InvitedRound { Status: InvitationStatus.Undelivered });
        var rows = await loader.Load(selection.ListPage());
        var decidable = rows.SelectMany(row => row.Rounds).Where(round => round.IsDecidable).Select(round => round.Id);
        return new CandidateList(rows, selection.Page, selection.Rows)
        {
            Total = selection.Total,
            StageCounts = selection.CountStages(),
            GroupCounts = isGrouped ? selection.CountGroups() : [],
            HasSeveralRankings = query.Set is not null && HasSeveralRankings([.. rounds.OfType<InterviewRound>()]),
            Sources = await reader.ListSources(),
            UntoldCount = selection.UntoldCount,
            Statuses = (await statuses.List([.. decidable])).ToDictionary(status => status.Id),
            UngradedAnswers = await CountUngradedAnswers(work, reader, rounds, hasSingleGrader),
            Undelivered = [.. undelivered.Select(round => round.Email!)],
            Overview = overview,
        };
    }

    private static async Task<CandidateSelection> Select(
        TeamContext work,
        CandidateQuery query,
        List<CandidateRound> rounds,
        ListedCandidateLoader loader,
        DecisionStatusReader statuses)
    {
        var untold = (await statuses.ListWaiting()).Select(status => status.Id).ToHashSet();
        var firstRecords = await CandidateIdentity.MapToFirstRecords(work, CandidateIdentity.QueryConnected(work));
        var others = query.IsRanking ? await loader.ListOtherRounds(rounds, firstRecords) : [];
        var marked = TestRound.LeaveToInterviews([.. rounds.Concat(others).Select(MarkUntold)]);
        var people = ListedCandidateLoader.GroupByPerson(marked, firstRecords);
        if (others.Count > 0)
        {
            // A test that the member grades blind stands apart from its person, and so may be in no row.
            var ranked = rounds.Select(round => round.Id).ToHashSet();
            people.RemoveAll(person => !Array.Exists(person, round => ranked.Contains(round.Id)));
        }

        return new CandidateSelection(query, people, marked[..rounds.Count]);

        CandidateRound MarkUntold(CandidateRound round) =>
            round.IsDecidable && untold.Contains(round.Id) ? round with { IsUntold = true } : round;
    }

    private static async Task<Dictionary<Guid, int>> CountUngradedAnswers(
        TeamContext work, RoundReader reader, List<CandidateRound> rounds, bool hasSingleGrader)
    {
        var gradesAlone = hasSingleGrader && work.Role.Allows(TeamRight.Review);
        var tests = rounds.OfType<TestRound>()
            .Where(round => round.Result.IsForReader || (gradesAlone && round.Result.ReviewsMissing > 0))
            .Select(round => round.Assessment);
        var counts = new Dictionary<Guid, int>();
        foreach (var test in tests.Distinct())
        {
            if ((await reader.LoadScoreboard(test)).Cohort.CountAwaitingGrade(work.User) is > 0 and var count)
            {
                counts.Add(test, count);
            }
        }

        return counts;
    }

    private async Task<RoundReader> CreateReader(TeamContext work, CancellationToken cancel) =>
        new(work, await work.QueryAssessments().ToListAsync(cancel), reports, written, cancel);

    private static bool HasSeveralRankings(List<InterviewRound> interviews) =>
        interviews.Exists(round => round.QuestionsChangedAt is not null)
        || interviews.DistinctBy(round => round.Interview.IsAboutTest).Count() > 1;
}
