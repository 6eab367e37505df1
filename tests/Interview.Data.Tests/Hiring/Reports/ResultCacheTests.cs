using System.Text.Json;
using Interview.Data.Drafts;
using Interview.Data.Hiring;
using Interview.Data.Hiring.Assessing;
using Interview.Data.Hiring.Leaks;
using Interview.Data.Hiring.People;
using Interview.Data.Hiring.Reports;
using Interview.Data.Hiring.Sets;
using Interview.Data.Sessions;
using Interview.Data.Tests.Databases;
using Interview.Data.Tests.Hiring.PassingScores;
using Interview.Data.Tests.Hiring.Sets.Updating;
using Interview.Data.Tests.Shortcuts;
using Interview.Questions.Kinds.Open;
using Microsoft.EntityFrameworkCore;
using Microsoft.Extensions.DependencyInjection;

namespace Interview.Data.Tests.Hiring.Reports;

/// <summary>Results reuse scored attempts until any node changes them.</summary>
public abstract class ResultCacheTests(Database database)
{
    private static CancellationToken Cancel => TestContext.Current.CancellationToken;

    [Fact]
    public async Task Paging_computes_the_statistics_once()
    {
        var team = await TestTeam.Create(database);
        var round = await ScriptedRound.Create(team, (new FixedPart((await ScriptedRound.Choice(team)).Id), 1));
        await round.AddAttempt(["0"]);
        await round.AddAttempt(["1"]);

        var queries = await QueryLog.Capture<CandidateResults>(database, async results =>
        {
            Assert.True(
                await results.ListPage(team.Owner, team.Id, round.Id, 0, 1, Cancel) is [{ Candidate.Points: 1 }]);
            Assert.True(
                await results.ListPage(team.Owner, team.Id, round.Id, 1, 1, Cancel) is [{ Candidate.Points: 0 }]);
        });

        Assert.Single(queries, query => query.Contains("estimates", StringComparison.Ordinal));
    }

    [Fact]
    public async Task Cached_results_match_a_full_rescoring_after_each_change_on_another_node()
    {
        var team = await TestTeam.Create(database);
        var choice = await ScriptedRound.Choice(team);
        var written = await ScriptedRound.Written(team, 4);
        var round = await ScriptedRound.Create(team, (new FixedPart(choice.Id), 1), (new FixedPart(written.Id), 3));
        await using var node = await database.Start();
        await using var db = database.Context();
        var slow = await Attempt.Start(database, (await team.Invites(round.Id)).Key);
        var offline = await Attempt.Start(database, (await team.Invites(round.Id)).Key);
        Func<Task>[] changes =
        [
            () => round.AddAttempt(["0", "By votes."]),
            () => round.Marks(team.Curator, round.Attempts[0], 1, 0, 1, 2),
            () => round.Estimates(team.Owner, 2, 2),
            () => round.Estimates(team.Curator, 2, 2),
            () => round.Estimates(team.Reviewer, 2, 2),
            () => round.AddAttempt(["1"]),
            () => round.Applies(new CorrectionRequest(choice.ContentHash, choice.ContentHash) { LeavesOut = true }),
            () => round.Undoes(choice, 1),
            () => Wait(TimeSpan.FromMinutes(27)),
            () => Type(slow),
            () => Wait(TimeSpan.FromHours(1)),
            () => Type(offline),
            () => round.Marks(team.Curator, round.Attempts[0], 1, 0, 1),
            () => round.Marks(team.Reviewer, round.Attempts[0], 1, 0),
            () => round.Service<CandidateDecisions>().DecideStages(
                team.Owner, team.Id, [round.Attempts[0].Candidate], [], Decision.Advance, "Good", Cancel),
            () => db.Candidates.Where(row => row.Id == slow.Candidate)
                .ExecuteUpdateAsync(rows => rows.SetProperty(row => row.Name, (string?)null), Cancel),
            RenameInAnotherTest,
            () => DeleteOnly(round.Attempts[1].Candidate),
        ];

        foreach (var change in changes)
        {
            await change();

            foreach (var reader in new[] { team.Viewer, team.Reviewer, team.Curator, team.Owner })
            {
                using var empty = new CohortCache(round.Service<GradedAttempts>());
                Assert.Equal(
                    Describe(await Load(round, empty, reader)),
                    Describe(await Load(round, node.GetRequiredService<CohortCache>(), reader)));
            }

            foreach (var expected in (await round.Overview()).Ranking)
            {
                var result = await node.GetRequiredService<CandidateResults>()
                    .Find(team.Viewer, team.Id, round.Id, expected.Id, Cancel);
                Assert.Equal(expected, result!.Candidate);
            }
        }

        var ranking = (await round.Overview()).Ranking;
        Assert.Equal(2, ranking.Count(candidate => candidate.RanOutOfTime));
        Assert.Equal(1, ranking.Single(candidate => candidate.Id == slow.Candidate).Answers);
        Assert.Single(ranking, candidate => candidate.Decision == Decision.Advance);

        Task Type(Attempt attempt) => round.Service<TypedAnswers>().Write(
            attempt.Browser,
            attempt.Seat.Session,
            1,
            new Draft("By votes.", 0),
            (_, text) => OpenQuestion.Submission("", text),
            cancel: Cancel);

        // The candidates share an email address, which makes them one person.
        async Task RenameInAnotherTest()
        {
            var other = await ScriptedRound.Create(team, (new FixedPart(choice.Id), 1));
            await other.AddAttempt(["0"]);
            var outcome = await round.Service<CandidateProfiles>()
                .Rename(team.Owner, team.Id, other.Attempts[0].Candidate, "Corrected Name", Cancel);
            outcome.Succeeded();
        }

        async Task DeleteOnly(Guid candidate)
        {
            await db.Candidates.Where(row => row.Id == candidate)
                .ExecuteUpdateAsync(rows => rows.SetProperty(row => row.Email, "other@example.org"), Cancel);
            await database.CandidateData.Delete(team.Owner, team.Id, candidate, Cancel);
        }

        Task Wait(TimeSpan time)
        {
            database.Clock.Advance(time);
            return Task.CompletedTask;
        }
    }

    [Theory, InlineData(1), InlineData(2)]
    public async Task Updated_results_equal_fresh_ones_after_random_changes_even_from_a_slow_clock(int seed)
    {
        var round = await CreateWithDraw();
        var random = new Random(seed);
        var changes = new RandomRound(round, random);
        using var cohorts = new CohortCache(round.Service<GradedAttempts>());
        using var counts = new ExposureCounts();
        database.Clock.Advance(TimeSpan.FromHours(1));

        for (var read = 0; read < 30; read++)
        {
            for (var left = random.Next(1, 4); left > 0; left--)
            {
                await changes.Change();
            }

            using var noCohorts = new CohortCache(round.Service<GradedAttempts>());
            using var noCounts = new ExposureCounts();
            Assert.Equal(await CountSeen(round, noCounts), await CountSeen(round, counts));
            foreach (var reader in new[] { round.Team.Viewer, round.Team.Reviewer })
            {
                var fresh = await Load(round, noCohorts, reader);
                Assert.Equal(Describe(fresh), Describe(await Load(round, cohorts, reader)));
            }
        }
    }

    [Fact]
    public async Task Concurrent_requests_read_the_answers_once()
    {
        var round = await CreateWithDraw();
        await round.AddAttempt(["By votes.", "0", "0"]);

        var queries = await QueryLog.Capture<AssessmentReports>(database, reports => Task.WhenAll(
            Enumerable.Range(0, 8).Select(_ =>
                Task.Run(() => reports.GetOverview(round.Team.Owner, round.Team.Id, round.Id, Cancel), Cancel))));

        Assert.Single(queries, query => query.Contains("estimates", StringComparison.Ordinal));
    }

    [Fact]
    public async Task Excluding_each_question_and_undoing_it_equals_a_fresh_load()
    {
        var round = await CreateWithDraw();
        for (var number = 0; number < 6; number++)
        {
            var attempt = await round.AddAttempt(["By votes.", $"{number % 2}", $"{number % 3}"]);
            await round.Marks(round.Team.Curator, attempt, 0, [.. Enumerable.Range(0, number % 4)]);
        }

        database.Clock.Advance(TimeSpan.FromHours(1));
        var before = await Load(round, round.Service<CohortCache>(), round.Team.Viewer);
        foreach (var item in before.Statistics.Items)
        {
            var exclusion = new CorrectionRequest(item.ContentHash, item.ContentHash) { LeavesOut = true };
            (await round.Applies(exclusion)).Succeeded();
            await AssertRescored(round.Team, round.Id, before);
            (await round.Undoes(item.Question, 1)).Succeeded();
            Assert.Equal(Describe(before), Describe(await AssertRescored(round.Team, round.Id, before)));
        }
    }

    [Fact]
    public async Task Updates_and_corrections_rescore_only_their_question_and_equal_a_fresh_load()
    {
        var test = await OpenTest.Create(database);
        await test.Take("0", "0");
        await test.Take("1", "0");
        database.Clock.Advance(TimeSpan.FromHours(1));
        var before = await Load(test.Team, test.Id, test.Get<CohortCache>(), test.Team.Viewer);

        await test.Edit(OpenTest.Fixed);
        await test.Undo(await test.Update());
        await AssertRescored(test.Team, test.Id, before);
        await test.Update();
        await AssertRescored(test.Team, test.Id, before);
        await test.Edit("Which one elects?\n\n- [ ] Raft\n- [x] FTP");
        await test.Update(await test.ConfirmAll());
        var after = await AssertRescored(test.Team, test.Id, before);

        Assert.Equal("1/2, 2/2", await test.GetScores());
        Assert.Same(before.Cohort.Attempts[0].Items[1], after.Cohort.Attempts[0].Items[1]);

        await test.SetRows(test.First, test.Second with { Points = 3 });
        await test.Update();
        await AssertRescored(test.Team, test.Id, before);
        Assert.Equal("3/4, 4/4", await test.GetScores());
    }

    [Fact]
    public async Task A_new_result_and_a_grade_are_found_without_comparing_every_attempt()
    {
        var round = await CreateWithDraw();
        var graded = await round.AddAttempt(["By votes.", "0", "0"]);
        await round.AddAttempt(["By luck.", "1", "1"]);
        var before = await ReadCohortVersion(round, previous: null);

        await round.Marks(round.Team.Curator, graded, 0, 0);
        var added = await round.AddAttempt(["By terms.", "0", "1"]);

        Assert.True((await ReadCohortVersion(round, before)).Continues(before));
        var changed = await Read(round, work => CohortChanges.ListSince(work, round.Id, before, Cancel));
        Assert.Equal([added.Seat.Session, graded.Seat.Session], changed);
    }

    [Fact]
    public async Task A_scheduled_deletion_shows_even_without_an_audit_entry_of_its_own()
    {
        var round = await CreateWithDraw();
        var attempt = await round.AddAttempt(["By votes.", "0", "0"]);
        database.Clock.Advance(TimeSpan.FromHours(1));
        Assert.Single((await round.Overview()).Ranking);

        await database.CandidateData.Delete(round.Team.Owner, round.Team.Id, attempt.Candidate, Cancel);
        await using var db = database.Context();
        await db.AuditEntries.Where(row => row.AssessmentId == round.Id && row.Action == TeamAction.DeletedCandidate)
            .ExecuteDeleteAsync(Cancel);

        Assert.Empty((await round.Overview()).Ranking);
    }

    [Fact]
    public async Task A_grade_rescores_only_its_attempt_and_stays_hidden_from_the_next_grader()
    {
        var team = await TestTeam.Create(database);
        var round = await ScriptedRound.Create(team, (new FixedPart((await ScriptedRound.Written(team, 4)).Id), 4));
        var graded = await round.AddAttempt(["By votes."]);
        var other = await round.AddAttempt(["By luck."]);
        await round.Marks(team.Curator, other, 0, 0);
        var before = await Load(round, round.Service<CohortCache>(), team.Viewer);

        await round.Marks(team.Curator, graded, 0, 0, 1, 2);
        var after = await Load(round, round.Service<CohortCache>(), team.Viewer);

        Assert.Same(before.Cohort.Find(other.Seat.Session), after.Cohort.Find(other.Seat.Session));
        Assert.Equal([3.0, 1.0], after.Ranking.Select(candidate => candidate.Points));
        Assert.True((await round.Overview(TeamRole.Reviewer)).Ranking
            is [{ Points: 0, Name: null }, { Points: 0, Name: null }]);
    }

    [Fact]
    public async Task A_timeout_and_text_in_the_grace_period_change_the_version()
    {
        var team = await TestTeam.Create(database);
        var round = await ScriptedRound.Create(team, (new FixedPart((await ScriptedRound.Written(team, 4)).Id), 1));
        var attempt = await Attempt.Start(database, (await team.Invites(round.Id)).Key);
        var running = await ReadVersion(round);

        database.Clock.Advance(TimeSpan.FromMinutes(30));
        var timedOut = await ReadVersion(round);
        await round.Service<TypedAnswers>().Write(
            attempt.Browser, attempt.Seat.Session, 0, new Draft("By votes.", 0), (_, text) => text, cancel: Cancel);

        Assert.Distinct([running, timedOut, await ReadVersion(round)]);
    }

    private async Task<ScriptedRound> CreateWithDraw()
    {
        var team = await TestTeam.Create(database);
        var written = new FixedPart((await ScriptedRound.Written(team, 4)).Id);
        var choice = new FixedPart((await ScriptedRound.Choice(team)).Id);
        await ScriptedRound.Choice(team);
        await ScriptedRound.Choice(team);
        var drawn = new DrawnPart(1, "consensus", 3, 3);
        var round = await ScriptedRound.Create(team, (written, 3), (choice, 1), (drawn, 2));
        foreach (var member in new[] { team.Owner, team.Curator, team.Reviewer })
        {
            await round.Estimates(member, 3, 3, 3);
        }

        return round;
    }

    private static async Task<string[]> CountSeen(ScriptedRound round, ExposureCounts counts)
    {
        var exposures = new Exposures(round.Service<TeamAuthorizer>(), counts, round.Service<QuestionSnapshots>());
        var found = await exposures.GetForAssessment(round.Team.Owner, round.Team.Id, round.Id, Cancel);
        return [.. found!.Select(entry => $"{entry.Key} {entry.Value.Seen}").Order(StringComparer.Ordinal)];
    }

    private static Task<CohortVersion> ReadCohortVersion(ScriptedRound round, CohortVersion? previous) =>
        Read(round, async work =>
        {
            var assessment = await work.QueryAssessment(round.Id).SingleAsync(Cancel);
            return await CohortVersion.Load(work, assessment, previous, contributors: [], Cancel);
        });

    private static async Task<T> Read<T>(ScriptedRound round, Func<TeamContext, Task<T>> read)
        where T : class? =>
        (await round.Service<TeamAuthorizer>().Read(round.Team.Owner, round.Team.Id, TeamRight.Read, read, Cancel))!;

    /// <summary>Checks that the cache equals a fresh load, although it hasn't read any answer again.</summary>
    private static async Task<Scoreboard> AssertRescored(TestTeam team, Guid test, Scoreboard earlier)
    {
        var services = team.Database.Services;
        using var empty = new CohortCache(services.GetRequiredService<GradedAttempts>());
        var cached = await Load(team, test, services.GetRequiredService<CohortCache>(), team.Viewer);
        var fresh = await Load(team, test, empty, team.Viewer);
        Assert.Equal(Describe(fresh), Describe(cached));
        Assert.Equal(ListItems(fresh).Select(Summarize), ListItems(cached).Select(Summarize));
        Assert.All(ListItems(earlier).Zip(ListItems(cached)), pair => Assert.Same(pair.First.Saved, pair.Second.Saved));
        return cached;

        static IEnumerable<AttemptItem> ListItems(Scoreboard board) =>
            board.Cohort.Attempts.SelectMany(attempt => attempt.Items);

        static object Summarize(AttemptItem item) =>
            (item.Section, item.Points, item.Score, item.Response, item.GradesMissing, item.IsLeftOut);
    }

    private static Task<Scoreboard> Load(ScriptedRound round, CohortCache cache, Guid reader) =>
        Load(round.Team, round.Id, cache, reader);

    private static async Task<Scoreboard> Load(TestTeam team, Guid test, CohortCache cache, Guid reader)
    {
        var authorizer = team.Database.Services.GetRequiredService<TeamAuthorizer>();
        return (await authorizer.Read(reader, team.Id, TeamRight.Read, async work =>
        {
            var assessment = await work.QueryAssessment(test).SingleAsync(Cancel);
            return await Scoreboard.Load(cache, work, assessment, Cancel);
        }, Cancel))!;
    }

    private static string[] Describe(Scoreboard board) =>
    [
        board.Overview.ToString(),
        JsonSerializer.Serialize(board.Scale),
        .. board.Ranking.Select(candidate => candidate.ToString()),
        .. board.Statistics.Items.Select(item => $"{item.ContentHash} {item.Statistics} {item.MedianTime}"),
        .. board.Statistics.Items.Select(item => JsonSerializer.Serialize(item.Options)),
        $"{board.Cohort.EstimatedBytes}",
    ];

    private static async Task<object?> ReadVersion(ScriptedRound round) => await round.Service<TeamAuthorizer>().Read(
        round.Team.Owner, round.Team.Id, TeamRight.Read, work => ScoreVersion.Load(work, round.Id, Cancel), Cancel);
}

public sealed class ResultCacheOnSqlite(SqliteWithoutBank fixture)
    : ResultCacheTests(fixture.Database), IClassFixture<SqliteWithoutBank>;

public sealed class ResultCacheOnPostgreSql(PostgreSqlWithoutBank fixture)
    : ResultCacheTests(fixture.Database), IClassFixture<PostgreSqlWithoutBank>;
