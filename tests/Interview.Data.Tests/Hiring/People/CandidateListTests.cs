using System.Text.Json;
using Interview.Data.Hiring.Interviewing;
using Interview.Data.Hiring.Messages;
using Interview.Data.Hiring.People.Table;
using Interview.Data.Hiring.Reports;
using Interview.Data.Hiring.Sets;
using Interview.Data.Tests.Databases;
using Interview.Data.Tests.Shortcuts;
using Interview.Questions.Kinds.Open;
using Microsoft.Extensions.DependencyInjection;

namespace Interview.Data.Tests.Hiring.People;

public abstract class CandidateListTests(Database database) : IAsyncLifetime
{
    private TestTeam _team = null!;
    private Guid _set;
    private Guid _test;

    private static CancellationToken Cancel => Learner.Cancel;

    public async ValueTask InitializeAsync()
    {
        _team = await TestTeam.Create(database);
        var question = await _team.Writes("kind: open", "Why?\n\n## Model answer\n\nSo.\n\n## Rubric\n\n- One\n- Two");
        _set = await _team.Publishes(new FixedPart(question.Id));
        _test = await _team.Assesses(_set);
    }

    public ValueTask DisposeAsync()
    {
        GC.SuppressFinalize(this);
        return ValueTask.CompletedTask;
    }

    [Fact]
    public async Task A_row_has_each_stage_with_its_own_decision()
    {
        var ana = await TakeTest("Ana", answer: null);
        await TakeTest("Bo", answer: null);
        await Decide(ana, Decision.Advance);
        var interview = await StartInterview("Ana", _team.Owner);
        await Submit(_team.Owner, interview, Recommendation.StrongNo);

        var all = await _team.ListCandidates(_team.Viewer);
        var ranking = await _team.ListCandidates(_team.Viewer, new() { Test = _test, State = StageState.ToDecide });

        Assert.Equal([Decision.Advance, Decision.Open], all.Rows[0].Stages.Select(stage => stage.Decision));
        Assert.Equal(interview, all.Rows[0].Main.Id);
        Assert.Equal((2, 2, 1), (all.Total, all.StateCounts[StageState.ToDecide], all.StateCounts[StageState.Decided]));
        Assert.Equal(["Ana", "Bo"], ranking.Rows.Select(row => row.Main.Name));

        // Ana is listed for her interview, so selecting her row mustn't change her test's decision.
        Assert.Equal([null, "Bo"], ranking.Rows.Select(row => row.Selectable?.Name));
    }

    [Fact]
    public async Task A_tests_filter_and_the_home_page_count_each_untold_person_once()
    {
        var ana = await TakeTest("Ana", answer: null);
        await Decide(ana, Decision.Decline);
        await TakeTest("Bo", answer: null);
        var interview = await StartInterview("Bo", _team.Owner);
        await Get<InterviewDecisions>().Decide(_team.Curator, _team.Id, [interview], Decision.Decline, "Weak", Cancel);
        var test = _test;
        _test = await _team.Assesses(_set);
        await Decide(await TakeTest("Ana", answer: null), Decision.Decline);

        var list = await _team.ListCandidates(_team.Curator, new() { Test = test, IsUntold = true });

        Assert.Equal((2, 2), (list.Total, list.UntoldCount));
        Assert.Equal([ana, interview], list.Rows.Select(row => row.Selectable!.Id));
        Assert.Equal(2, await Get<DecisionMessages>().CountUntold(_team.Curator, _team.Id, Cancel));
    }

    [Theory]
    [InlineData(CandidateOrder.Interview, false, "Bo Ana Cy")]
    [InlineData(CandidateOrder.Interview, true, "Ana Bo Cy")]
    [InlineData(CandidateOrder.InterviewDecision, false, "Ana Bo Cy")]
    [InlineData(CandidateOrder.InterviewDecision, true, "Bo Ana Cy")]
    [InlineData(CandidateOrder.TestDecision, false, "Cy Ana Bo")]
    [InlineData(CandidateOrder.TestDecision, true, "Bo Ana Cy")]
    public async Task A_column_sorts_both_ways_with_empty_cells_last(
        CandidateOrder order, bool isDescending, string expected)
    {
        await TakeTest("Ana", answer: null);
        await Decide(await TakeTest("Bo", answer: null), Decision.Decline);
        await Decide(await TakeTest("Cy", answer: null), Decision.Advance);
        var interview = await StartInterview("Ana", _team.Owner);
        await Submit(_team.Owner, interview, Recommendation.StrongYes);
        await Get<InterviewDecisions>().Decide(_team.Curator, _team.Id, [interview], Decision.Advance, "Good", Cancel);
        await Submit(_team.Owner, await StartInterview("Bo", _team.Owner), Recommendation.No);

        foreach (var test in new Guid?[] { null, _test })
        {
            var query = new CandidateQuery { Test = test, Order = order, IsDescending = isDescending };
            var list = await _team.ListCandidates(_team.Owner, query);
            Assert.Equal(expected.Split(' '), list.Rows.Select(row => row.Main.Name));
        }
    }

    [Fact]
    public async Task Only_the_latest_decision_of_each_person_is_listed_as_untold()
    {
        await Decide(await TakeTest("Ana", answer: null), Decision.Advance);
        await Decide(await TakeTest("Bo", answer: null), Decision.Advance);
        var interview = await StartInterview("Ana", _team.Owner);
        await Get<InterviewDecisions>().Decide(_team.Curator, _team.Id, [interview], Decision.Decline, "Weak", Cancel);

        var query = new CandidateQuery { IsUntold = true, Order = CandidateOrder.Name };
        var list = (await Get<CandidateLists>().ListPage(_team.Curator, _team.Id, query, Cancel))!;

        Assert.Equal(2, list.UntoldCount);
        Assert.Equal(
            [("Ana", Decision.Decline), ("Bo", Decision.Advance)],
            list.Rows.Select(row => (row.Main.Name, row.Main.Decision!.Value)));
    }

    [Fact]
    public async Task Others_grades_decisions_and_interviews_change_nothing_for_a_blind_grader()
    {
        var ana = await TakeTest("Ana", "An outbox.");
        var bo = await TakeTest("Bo", "A lease.");
        await Submit(_team.Owner, await StartInterview("Cy", _team.Owner), Recommendation.Yes);
        var before = await DescribeEveryView(_team.Reviewer);

        (await _team.Grades(_team.Owner, bo, new(0, [0, 1]))).Succeeded();
        await Decide(ana, Decision.Advance);
        await Submit(_team.Owner, await StartInterview("Ana", _team.Owner), Recommendation.StrongYes);

        Assert.Equal(before, await DescribeEveryView(_team.Reviewer));
        Assert.DoesNotContain("Ana", before, StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_test_that_is_graded_blind_stands_apart_from_the_same_persons_other_test()
    {
        var named = await TakeTest("Ana", answer: null);
        await TakeTest("Ana", "An outbox.");

        var all = await _team.ListCandidates(_team.Reviewer);
        var found = await _team.ListCandidates(_team.Reviewer, new() { Test = _test, Search = "ana" });

        Assert.Equal(["Ana", "Candidate 2"], all.Rows.Select(row => Assert.Single(row.Stages).Name));
        Assert.Equal(named, Assert.Single(Assert.Single(found.Rows).Stages).Id);
    }

    [Fact]
    public async Task Others_scorecards_and_decisions_change_nothing_for_an_interviewer()
    {
        var ana = await TakeTest("Ana", answer: null);
        var interview = await StartInterview("Ana", _team.Owner, _team.Reviewer);
        await Submit(_team.Owner, interview, Recommendation.StrongNo);
        await Submit(_team.Owner, await StartInterview("Bo", _team.Owner), Recommendation.Yes);
        var before = await DescribeEveryView(_team.Reviewer);

        await Submit(_team.Owner, interview, Recommendation.StrongYes, version: 1);
        await Decide(ana, Decision.Decline);

        Assert.Equal(before, await DescribeEveryView(_team.Reviewer));
        await Submit(_team.Reviewer, interview, Recommendation.StrongYes);
        var first = (await _team.ListCandidates(_team.Reviewer, new() { Set = _set })).Rows[0];
        Assert.Equal([Decision.Decline, Decision.Open], first.Stages.Select(stage => stage.Decision));
    }

    /// <summary>Serializes the rows, scores, and counts of every list, filter, and order.</summary>
    private async Task<string> DescribeEveryView(Guid user)
    {
        CandidateQuery[] lists = [new(), new() { Test = _test }, new() { Set = _set }];
        var queries = lists.SelectMany(list => Enum.GetValues<StageState>()
            .Select(state => list with { State = state })
            .Append(list with { IsUntold = true })
            .Concat(Enum.GetValues<CandidateOrder>().Select(order => list with { Order = order })));
        var views = new List<object>();
        foreach (var query in queries)
        {
            var list = await _team.ListCandidates(user, query);
            var stages = list.Rows.SelectMany(row => row.Stages).ToList();
            views.Add(list with { Overview = null });
            views.Add(stages.OfType<TestStage>().Select(test => test.Result.Points));
            views.Add(stages.OfType<InterviewStage>().Select(live => live.Interview.Scorecards));
        }

        return JsonSerializer.Serialize(views);
    }

    private async Task<Guid> TakeTest(string name, string? answer)
    {
        database.Clock.Advance(TimeSpan.FromSeconds(1));
        var links = await database.Repeatable.InviteAll(
            _team.Curator, _team.Id, _test, [new(name, $"{name}@example.org")], Cancel);
        var attempt = await Attempt.Start(database, links.Succeeded()[0].Key);
        if (answer is not null)
        {
            await attempt.Answers(0, OpenQuestion.Submission("", answer));
        }

        await attempt.Submits();
        return attempt.Candidate;
    }

    private async Task<Guid> StartInterview(string name, params Guid[] panel)
    {
        database.Clock.Advance(TimeSpan.FromSeconds(1));
        var request = new NewLiveInterview(panel) { Name = name, Email = $"{name}@example.org" };
        return (await Get<LiveInterviews>().Start(_team.Curator, _team.Id, _set, request, Cancel)).Succeeded();
    }

    private async Task Submit(Guid user, Guid interview, Recommendation recommendation, int version = 0)
    {
        var card = new Scorecard([new([0])], recommendation, "") { Version = version };
        (await Get<Scorecards>().Submit(user, _team.Id, interview, card, Cancel)).Succeeded();
    }

    private async Task Decide(Guid candidate, Decision decision) =>
        (await Get<CandidateDecisions>().Decide(
            _team.Curator, _team.Id, candidate, decision, "A reason", Cancel)).Succeeded();

    private T Get<T>()
        where T : notnull => database.Services.GetRequiredService<T>();
}

public sealed class CandidateListsOnSqlite(SqliteWithoutBank fixture)
    : CandidateListTests(fixture.Database), IClassFixture<SqliteWithoutBank>;

public sealed class CandidateListsOnPostgreSql(PostgreSqlWithoutBank fixture)
    : CandidateListTests(fixture.Database), IClassFixture<PostgreSqlWithoutBank>;
