using Interview.Data.Hiring.Assessing;
using Interview.Data.Hiring.Reports;
using Interview.Data.Hiring.Sets;
using Interview.Data.Outages;
using Interview.Data.Sessions;
using Interview.Data.Tests.Databases;
using Interview.Data.Tests.Hiring;
using Interview.Data.Tests.Hiring.PassingScores;
using Interview.Data.Tests.Shortcuts;
using Microsoft.EntityFrameworkCore;
using Microsoft.Extensions.DependencyInjection;

namespace Interview.Data.Tests.Faults;

/// <summary>
/// A candidate's node can't save their answers, although the heartbeat gets through. Tests begin one minute before the
/// end of a 30-minute attempt. The fixture's own services are a second, healthy node.
/// </summary>
public sealed class FailedSavesOnPostgreSql(PostgreSqlWithoutBank fixture)
    : IClassFixture<PostgreSqlWithoutBank>, IAsyncLifetime
{
    private const string Correct = "0";
    private const int RetrySeconds = 5;
    private const int ReconnectSeconds = 30;

    private readonly Database _database = fixture.Database;
    private ServiceProvider _node = null!;
    private TestTeam _team = null!;
    private CandidateLink _link = null!;
    private Attempt _attempt = null!;
    private DateTimeOffset _deadline;

    private static CancellationToken Cancel => TestContext.Current.CancellationToken;

    private QuizSessions Sessions => _node.GetRequiredService<QuizSessions>();

    public async ValueTask InitializeAsync()
    {
        _node = await StartNode();
        _team = await TestTeam.Create(_database);
        var first = await ScriptedRound.Choice(_team);
        var second = await ScriptedRound.Choice(_team);
        var set = await _team.Publishes(new FixedPart(first.Id), new FixedPart(second.Id));
        _link = await _team.Invites(await _team.Assesses(set));
        _attempt = await Attempt.Start(_database, _link.Key);
        _deadline = _database.Clock.Now.AddMinutes(30);
        _database.Clock.Advance(TimeSpan.FromMinutes(29));
    }

    public ValueTask DisposeAsync() => _node.DisposeAsync();

    [Theory, InlineData("full disk"), InlineData("locked table"), InlineData("cut off")]
    public async Task The_time_in_which_an_answer_could_not_be_saved_is_given_back_and_reported(string fault)
    {
        var choice = Choose(0);
        await using (await Break(fault))
        {
            await KeepFailing(100, () => Sessions.Answer(choice, Cancel));
        }

        await Sessions.Answer(choice, Cancel);

        (await _attempt.Answers(1, Correct)).Succeeded();
        await AssertGivenBack(100);
        Assert.Equal(2, (await Report()).Candidate.Points);
    }

    [Fact]
    public async Task A_save_that_only_waits_gives_its_time_back_once_however_many_wait_behind_it()
    {
        Task waiting;
        await using (await Break("locked table"))
        {
            waiting = Task.WhenAll(_attempt.Answers(0, Correct), _attempt.Answers(1, Correct));
            _database.Clock.Advance(TimeSpan.FromSeconds(25));
        }

        await waiting;

        await AssertGivenBack(25);
    }

    [Fact]
    public async Task A_click_on_Next_that_cannot_be_saved_counts_because_answers_wait_behind_it()
    {
        await using (await Break("cut off"))
        {
            await KeepFailing(20, () => Sessions.MoveTo(_attempt.Seat.Learner, _attempt.Seat.Session, 1, Cancel));
        }

        await Sessions.MoveTo(_attempt.Seat.Learner, _attempt.Seat.Session, 1, Cancel);

        await AssertGivenBack(20);
    }

    [Fact]
    public async Task An_exam_gets_its_time_back_too()
    {
        var user = await _database.Visitors.Create(Cancel);
        await using var db = _database.Context();
        await db.Candidates.Where(row => row.Id == _link.Candidate).ExecuteDeleteAsync(Cancel);
        await db.Sessions.Where(row => row.Id == _attempt.Seat.Session)
            .ExecuteUpdateAsync(set => set.SetProperty(row => row.UserId, user), Cancel);
        var choice = Choose(0) with { User = user };
        await using (await Break("cut off"))
        {
            await KeepFailing(70, () => Sessions.Answer(choice, Cancel));
            await _database.Sessions.Finish(user, choice.Session, Cancel); // as its page does when time is up
        }

        await Sessions.Answer(choice, Cancel);

        var exam = await _database.Sessions.Find(user, choice.Session, Cancel);
        Assert.Equal((_deadline.AddSeconds(70 + ReconnectSeconds), null), (exam!.Deadline, exam.FinishedAt));
    }

    [Fact]
    public async Task Two_nodes_that_saw_the_same_failure_give_its_time_back_once()
    {
        var first = Choose(0);
        var second = Choose(1);
        await using (await Break("full disk"))
        {
            await KeepFailing(
                40, () => Sessions.Answer(first, Cancel), () => _database.Sessions.Answer(second, Cancel));
        }

        await Sessions.Answer(first, Cancel);
        await _database.Sessions.Answer(second, Cancel);

        await AssertGivenBack(40);
    }

    [Fact]
    public async Task A_gap_that_the_heartbeat_also_saw_is_not_given_back_again()
    {
        await using var other = await StartNode();
        var heartbeat = other.GetRequiredService<SiteHeartbeat>();
        heartbeat.IsEnabled = true;
        await using var db = _database.Context();
        await db.Heartbeats.ExecuteDeleteAsync(Cancel);
        await heartbeat.Beat(Cancel);
        var choice = Choose(0);
        await using (await Break("cut off"))
        {
            await KeepFailing(50, () => Sessions.Answer(choice, Cancel));
            var lastBeat = (await db.GetServerTime(Cancel))!.Value.AddSeconds(-20);
            await db.Heartbeats.ExecuteUpdateAsync(set => set.SetProperty(row => row.At, lastBeat), Cancel);
            await heartbeat.Beat(Cancel);
            await KeepFailing(50, () => Sessions.Answer(choice, Cancel));
        }

        await Sessions.Answer(choice, Cancel);

        await AssertGivenBack(100);
    }

    [Theory, InlineData("link"), InlineData("session"), InlineData("finish"), InlineData("events")]
    public async Task The_node_does_not_end_an_attempt_whose_answer_it_still_cannot_save(string request)
    {
        var choice = Choose(0);
        await using var fault = await Break("full disk");
        await KeepFailing(80, () => Sessions.Answer(choice, Cancel));

        await (request switch
        {
            "link" => _node.GetRequiredService<AssessmentLinks>().Open(_link.Key, _attempt.Browser, Cancel),
            "session" => Sessions.Find(choice.User, choice.Session, Cancel),
            "finish" => Sessions.Finish(choice.User, choice.Session, Cancel),
            _ => _node.GetRequiredService<Data.Hiring.Webhooks.TimedEvents>().PublishDue(Cancel),
        });

        // The last failure was one retry ago.
        await AssertGivenBack(80 - RetrySeconds);
    }

    [Theory, InlineData(false), InlineData(true)]
    public async Task An_attempt_that_another_node_ended_continues_unless_the_team_has_reopened_it(bool isReopened)
    {
        var choice = Choose(0);
        await using (await Break("cut off"))
        {
            await KeepFailing(100, () => Sessions.Answer(choice, Cancel));
            await _database.TimedEvents.PublishDue(Cancel);
            if (isReopened)
            {
                await _database.Candidates.Reopen(_team.Curator, _team.Id, _link.Candidate, 10, Cancel);
            }
        }

        await Sessions.Answer(choice, Cancel);

        var offer = await _database.Links.Open(_link.Key, _attempt.Browser, Cancel);
        Assert.Equal(isReopened ? AttemptState.Reopened : AttemptState.Here, offer!.State);
        await using var db = _database.Context();
        Assert.False((await db.Candidates.SingleAsync(row => row.Id == _link.Candidate, Cancel)).IsFinished);
    }

    [Fact]
    public async Task The_time_stops_counting_once_the_candidate_answers_through_another_node()
    {
        var choice = Choose(0);
        await using (await Break("cut off"))
        {
            await KeepFailing(20, () => Sessions.Answer(choice, Cancel));
            await _attempt.Answers(1, Correct);
            await KeepFailing(30, () => Sessions.Answer(choice, Cancel));
        }

        await Sessions.Answer(choice, Cancel);

        await AssertGivenBack(20);
    }

    [Fact]
    public async Task Going_offline_after_one_failure_or_backdating_an_answer_gains_nothing()
    {
        var choice = Choose(0);
        await using (await Break("full disk"))
        {
            await KeepFailing(RetrySeconds, () => Sessions.Answer(choice, Cancel));
        }

        _database.Clock.Advance(TimeSpan.FromSeconds(40));
        await Sessions.Answer(choice, Cancel);

        Assert.Equal(_deadline, await ReadDeadline());
    }

    private Submission Choose(int index) =>
        new(_attempt.Seat.Learner, _attempt.Seat.Session, index, Try: 1, Correct, Confidence: null)
        {
            ReceivedAt = _database.Clock.Now,
        };

    private async Task KeepFailing(int seconds, params Func<Task>[] saves)
    {
        for (var elapsed = 0; elapsed < seconds; elapsed += RetrySeconds)
        {
            foreach (var save in saves)
            {
                Assert.True(DatabaseUnavailableException.IsOutage(await Record.ExceptionAsync(save)));
            }

            _database.Clock.Advance(TimeSpan.FromSeconds(RetrySeconds));
        }
    }

    private async Task AssertGivenBack(int seconds)
    {
        // The heartbeat measures by PostgreSQL's clock, so it can add a fraction of a second.
        var added = (await ReadDeadline() - _deadline)!.Value;
        Assert.Equal(seconds + ReconnectSeconds, Math.Round(added.TotalSeconds));
        await _attempt.Submits();
        var evidence = Assert.Single((await Report()).Evidence);
        Assert.Equal((EvidenceKind.Outage, seconds), (evidence.Kind, evidence.Size));
    }

    private async Task<DateTimeOffset?> ReadDeadline() =>
        (await _database.Seats.FindClock(_attempt.Seat, known: null, Cancel))!.Deadline;

    private async Task<CandidateReport> Report() =>
        (await _database.TeamReports.GetReport(_team.Viewer, _team.Id, _link.Candidate, Cancel))!;

    /// <summary>Starts a node that gives up on a lock immediately, so that no test waits for a timeout.</summary>
    private async Task<ServiceProvider> StartNode()
    {
        var connection = $"{(await _database.Options()).ConnectionString};Options=-c lock_timeout=1";
        return new ServiceCollection()
            .AddSingleton<TimeProvider>(_database.Clock)
            .AddSingleton(_database.Questions)
            .AddInterviewData(new DatabaseOptions(DatabaseProvider.PostgreSQL, connection))
            .BuildServiceProvider();
    }

    /// <summary>Causes a fault that lasts until the result is disposed.</summary>
    private async Task<IAsyncDisposable> Break(string fault)
    {
        if (fault == "cut off")
        {
            var status = _node.GetRequiredService<DatabaseStatus>();
            status.MarkDown("PostgreSQL stopped responding.");
            return new Repair(() => Task.Run(status.MarkUp, Cancel));
        }

        if (fault == "locked table")
        {
            var db = _database.Context();
            await db.Database.BeginTransactionAsync(Cancel);
            await db.Database.ExecuteSqlRawAsync("LOCK TABLE attempts IN EXCLUSIVE MODE", Cancel);
            return db;
        }

        await Execute(
            """
            CREATE FUNCTION fail() RETURNS trigger LANGUAGE plpgsql AS
                $$ BEGIN RAISE disk_full USING MESSAGE = 'No space left on device'; END $$;
            CREATE TRIGGER full_disk BEFORE INSERT ON attempts EXECUTE FUNCTION fail()
            """);
        return new Repair(() => Execute("DROP FUNCTION fail CASCADE"));
    }

    private async Task Execute(string sql)
    {
        await using var db = _database.Context();
        await db.Database.ExecuteSqlRawAsync(sql, Cancel);
    }

    private sealed class Repair(Func<Task> repair) : IAsyncDisposable
    {
        public async ValueTask DisposeAsync() => await repair();
    }
}
