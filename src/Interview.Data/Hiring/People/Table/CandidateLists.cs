using Interview.Data.Hiring.Assessing;
using Interview.Data.Hiring.Grading;
using Interview.Data.Hiring.Messages;
using Interview.Data.Hiring.Reports;
using Interview.Data.Sessions;
using Microsoft.EntityFrameworkCore;

namespace Interview.Data.Hiring.People.Table;

/// <summary>Lists a team's candidates with their tests and interviews.</summary>
/// <remarks>Rounds are redacted first, so that no filter, count, or order can depend on a hidden value.</remarks>
public sealed class CandidateLists(
    TeamAuthorizer authorizer, AssessmentReports reports, WrittenAnswers written, QuestionSnapshots snapshots)
{
    /// <summary>Returns a page of candidates, or null if the member can't see the query's test or set.</summary>
    public Task<CandidateList?> ListPage(
        Guid user, Guid teamId, CandidateQuery query, CancellationToken cancel = default) =>
        authorizer.Read(user, teamId, TeamRight.Read, async context =>
        {
            var reader = await CreateReader(context, cancel);
            var stages = await ListStages(context, reader, query, cancel);
            return stages is null ? null : await BuildPage(context, reader, query, stages, cancel);
        }, cancel);

    /// <summary>Lists those of the given stages that the member can see, or returns null if there's none.</summary>
    public Task<IReadOnlyList<HiringStage>?> FindStages(
        Guid user, Guid teamId, IReadOnlyCollection<Guid> stageIds, CancellationToken cancel = default) =>
        authorizer.Read<IReadOnlyList<HiringStage>?>(user, teamId, TeamRight.Read, async context =>
        {
            var interviewed = await context.QueryInterviews().Where(row => stageIds.Contains(row.Id))
                .Select(row => row.CandidateId)
                .ToListAsync(cancel);
            var reader = await CreateReader(context, cancel);
            var stages = await reader.ListForRecords([.. stageIds, .. interviewed]);
            stages.RemoveAll(stage => !stageIds.Contains(stage.Id));
            return stages.Count == 0 ? null : stages;
        }, cancel);

    private async Task<List<HiringStage>?> ListStages(
        TeamContext context, StageReader reader, CandidateQuery query, CancellationToken cancel)
    {
        if (query.Test is { } test)
        {
            return reader.TestIds.Contains(test) ? await reader.ListForTest(test) : null;
        }

        if (query.Set is { } set)
        {
            var ranker = new InterviewRanker(context, snapshots, cancel);
            var exists = await context.QuerySets().AnyAsync(row => row.Id == set, cancel);
            return exists ? await ranker.Rank(await reader.ListInterviews(new(Set: set))) : null;
        }

        return await reader.ListForTeam();
    }

    private async Task<CandidateList> BuildPage(
        TeamContext context,
        StageReader reader,
        CandidateQuery query,
        List<HiringStage> stages,
        CancellationToken cancel)
    {
        var statuses = new DecisionStatusReader(context, written, cancel);
        var loader = new ListedCandidateLoader(context, reader, cancel);
        var selection = await Select(context, query, stages, loader, statuses);
        var hasSingleGrader = await Graders.HasSingleGrader(context);
        var overview = query.Test is { } test
            ? (await reader.LoadScoreboard(test)).Overview with { HasSingleGrader = hasSingleGrader }
            : null;
        var isGrouped = overview?.Scale.PassingScore is not null && query.Order == CandidateOrder.Default;
        var undelivered = stages.Where(stage => stage is InvitedStage { Status: InvitationStatus.Undelivered });
        var rows = await loader.Load(selection.ListPage());
        var decidable = rows.SelectMany(row => row.Stages).Where(stage => stage.IsDecidable).Select(stage => stage.Id);
        return new CandidateList(rows, selection.Page, selection.Rows)
        {
            Total = selection.Total,
            StateCounts = selection.CountStates(),
            GroupCounts = isGrouped ? selection.CountGroups() : [],
            HasSeveralRankings = query.Set is not null && HasSeveralRankings([.. stages.OfType<InterviewStage>()]),
            Sources = await reader.ListSources(),
            UntoldCount = selection.UntoldCount,
            Statuses = (await statuses.List([.. decidable])).ToDictionary(status => status.Id),
            UngradedAnswers = await CountUngradedAnswers(context, reader, stages, hasSingleGrader),
            Undelivered = [.. undelivered.Select(stage => stage.Email!)],
            Overview = overview,
        };
    }

    private static async Task<CandidateSelection> Select(
        TeamContext context,
        CandidateQuery query,
        List<HiringStage> stages,
        ListedCandidateLoader loader,
        DecisionStatusReader statuses)
    {
        var untold = (await statuses.ListWaiting()).Select(status => status.Id).ToHashSet();
        var firstRecords = await CandidateIdentity.MapToFirstRecords(
            context, CandidateIdentity.QueryConnected(context));
        var others = query.IsRanking ? await loader.ListOtherStages(stages, firstRecords) : [];
        var marked = TestStage.LeaveToInterviews([.. stages.Concat(others).Select(MarkUntold)]);
        var people = ListedCandidateLoader.GroupByPerson(marked, firstRecords);
        if (others.Count > 0)
        {
            // A test that the member grades blind stands apart from its person, and so may be in no row.
            var ranked = stages.Select(stage => stage.Id).ToHashSet();
            people.RemoveAll(person => !Array.Exists(person, stage => ranked.Contains(stage.Id)));
        }

        return new CandidateSelection(query, people, marked[..stages.Count]);

        HiringStage MarkUntold(HiringStage stage) =>
            stage.IsDecidable && untold.Contains(stage.Id) ? stage with { IsUntold = true } : stage;
    }

    private static async Task<Dictionary<Guid, int>> CountUngradedAnswers(
        TeamContext context, StageReader reader, List<HiringStage> stages, bool hasSingleGrader)
    {
        var gradesAlone = hasSingleGrader && context.Role.Allows(TeamRight.Review);
        var tests = stages.OfType<TestStage>()
            .Where(stage => stage.Result.IsForReader || (gradesAlone && stage.Result.ReviewsMissing > 0))
            .Select(stage => stage.Assessment);
        var counts = new Dictionary<Guid, int>();
        foreach (var test in tests.Distinct())
        {
            if ((await reader.LoadScoreboard(test)).Cohort.CountAwaitingGrade(context.User) is > 0 and var count)
            {
                counts.Add(test, count);
            }
        }

        return counts;
    }

    private async Task<StageReader> CreateReader(TeamContext context, CancellationToken cancel) =>
        new(context, await context.QueryAssessments().ToListAsync(cancel), reports, written, cancel);

    private static bool HasSeveralRankings(List<InterviewStage> interviews) =>
        interviews.Exists(stage => stage.QuestionsChangedAt is not null)
        || interviews.DistinctBy(stage => stage.Interview.IsAboutTest).Count() > 1;
}
