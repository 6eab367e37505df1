using Interview.Data.Backups;
using Interview.Data.Drafts;
using Interview.Data.Hiring;
using Interview.Data.Hiring.Assessing;
using Interview.Data.Hiring.Reports;
using Interview.Data.Hiring.Sets;
using Interview.Data.Outages;
using Interview.Data.Sessions;
using Interview.Data.Tests.Databases;
using Interview.Data.Tests.Hiring.PassingScores;
using Interview.Data.Tests.Mocks;
using Interview.Data.Tests.Shortcuts;
using Interview.Mocks.Sessions;
using Interview.Questions.Kinds.Open;
using Microsoft.EntityFrameworkCore;
using Microsoft.Extensions.DependencyInjection;

namespace Interview.Data.Tests.Hiring.Assessing;

/// <summary>Tests begin one minute before the end of a 30-minute attempt. Its second question is written.</summary>
public abstract class AttemptClockTests(Database database) : IAsyncLifetime
{
    private const string Correct = "0";

    private TestTeam _team = null!;
    private CandidateLink _link = null!;
    private Attempt _attempt = null!;

    private static CancellationToken Cancel => TestContext.Current.CancellationToken;

    private SiteHeartbeat Heartbeat => database.Services.GetRequiredService<SiteHeartbeat>();

    public async ValueTask InitializeAsync()
    {
        _team = await TestTeam.Create(database);
        var question = await ScriptedRound.Choice(_team);
        var written = await ScriptedRound.Written(_team, 4);
        var set = await _team.Publishes(new FixedPart(question.Id), new FixedPart(written.Id));
        _link = await _team.Invites(await _team.Assesses(set));
        _attempt = await Attempt.Start(database, _link.Key);
        Heartbeat.IsEnabled = true;
        await StayUp(minutes: 29);
    }

    public ValueTask DisposeAsync()
    {
        GC.SuppressFinalize(this);
        return ValueTask.CompletedTask;
    }

    [Theory]
    [InlineData("heartbeats"), InlineData("link"), InlineData("session"), InlineData("answer"), InlineData("text")]
    [InlineData("events")]
    public async Task An_outage_across_the_deadline_is_given_back_once_whatever_runs_first(string first)
    {
        await GoDown(minutes: 5);

        await (first switch
        {
            "heartbeats" => Task.WhenAll(Heartbeat.Beat(Cancel), Heartbeat.Beat(Cancel)),
            "link" => database.Links.Open(_link.Key, _attempt.Browser, Cancel),
            "session" => database.Sessions.Find(_attempt.Seat.Learner, _attempt.Seat.Session, Cancel),
            "answer" => _attempt.Answers(0, Correct),
            "text" => Type("By votes."),
            _ => database.TimedEvents.PublishDue(Cancel),
        });

        // One minute was left, and 30 seconds are for reconnecting. PostgreSQL's clock also counts this test's time.
        var clock = await database.Seats.FindClock(_attempt.Seat, known: null, Cancel);
        Assert.InRange((clock!.Deadline - database.Clock.Now)!.Value.TotalSeconds, 90, 120);
        await _attempt.Submits();
        var report = await Report();
        Assert.Equal([(EvidenceKind.Outage, 5)], report.Evidence.Select(it => (it.Kind, it.Size / 60)));
        Assert.Equal(29, Math.Round(report.Candidate.Took.TotalMinutes));
        Assert.Equal([first == "answer", first == "text"], report.Items.Select(item => item.Response is not null));
    }

    [Fact]
    public async Task A_candidate_who_stays_away_gains_nothing_even_from_a_later_outage()
    {
        await StayUp(minutes: 5);
        await GoDown(minutes: 5);
        await Heartbeat.Beat(Cancel);

        await Type("By votes.");

        Assert.Equal(new SessionRefusal.Closed(), await _attempt.Answers(0, Correct));
        Assert.All((await Report()).Items, item => Assert.Null(item.Response));
        Assert.Empty((await Report()).Evidence);
    }

    [Fact]
    public async Task Restoring_a_backup_does_not_restart_the_clocks_that_were_running_in_it()
    {
        await GoDown(minutes: 600);
        await using var db = database.Context();
        await RestoreLog.Add(db, await db.GetServerTime(Cancel) ?? database.Clock.Now);

        var outcome = await _attempt.Answers(0, Correct);
        await db.UserActions.ExecuteDeleteAsync(Cancel); // the other tests share this database

        Assert.Equal(new SessionRefusal.Closed(), outcome);
    }

    [Fact]
    public async Task Exams_and_mock_stages_get_their_time_back_too()
    {
        var learner = await Learner.StartExam(database);
        var deadline = (await learner.GetSession()).Deadline;
        var round = await Round.Between(database, learner.User, _team.Reviewer);
        await round.Clock(MockEventKind.Started);
        await StayUp(minutes: 2);

        await GoDown(minutes: 60);
        await Heartbeat.Beat(Cancel);

        Assert.Equal(60, (int)((await learner.GetSession()).Deadline - deadline)!.Value.TotalMinutes);
        var times = MockTimes.Compute((await database.Mocks.Find(learner.User, round.Id, Cancel))!, database.Clock.Now);
        Assert.Equal((2, true), (Math.Round(times.Total.TotalMinutes), times.IsRunning));
    }

    [Theory, InlineData(8, true), InlineData(12, false)]
    public async Task Answers_that_waited_on_one_node_count_for_ten_minutes(int minutes, bool counts)
    {
        await database.Webhooks.Add(_team.Owner, _team.Id, "https://hooks.example.org/", Cancel);
        var arrival = database.Clock.Now;
        var choice = new Submission(_attempt.Seat.Learner, _attempt.Seat.Session, 0, 1, Correct, Confidence: null);
        await StayUp(minutes);
        await database.TimedEvents.PublishDue(Cancel);
        Assert.Equal(0, (await Report()).Candidate.Points);

        await database.Sessions.Answer(choice with { ReceivedAt = arrival }, Cancel);
        await database.TimedEvents.PublishDue(Cancel);
        await Type("By votes."); // the browser's retry reaches another node first
        await Type("By votes.", receivedAt: arrival);

        Assert.Equal([counts, counts], (await Report()).Items.Select(item => item.Response is not null));
        var deliveries = await database.Webhooks.ListDeliveries(_team.Owner, _team.Id, Cancel);
        Assert.Equal(counts, deliveries!.Any(delivery => delivery.Event == "result.corrected"));
    }

    [Fact]
    public async Task An_extension_moves_the_deadline_by_its_minutes()
    {
        await database.Candidates.Extend(_team.Curator, _team.Id, _link.Candidate, 10, Cancel);

        await StayUp(minutes: 10);
        (await _attempt.Answers(0, Correct)).Succeeded();
        await StayUp(minutes: 1);
        Assert.Equal(new SessionRefusal.Closed(), await _attempt.Answers(0, "1", attempt: 2));
    }

    [Theory, InlineData(false), InlineData(true)]
    public async Task A_reopened_attempt_is_rescored_and_keeps_the_grade_of_unchanged_text(bool changesText)
    {
        await Type("By votes.");
        await StayUp(minutes: 60);
        await _team.Grades(_team.Reviewer, _link.Candidate, new(1, [0, 1]));
        Assert.Equal(0.5, (await Report()).Candidate.Points);

        await database.Candidates.Reopen(_team.Curator, _team.Id, _link.Candidate, 10, Cancel);
        await StayUp(minutes: 24 * 60);
        Assert.Equal(new SessionRefusal.Closed(), await _attempt.Answers(0, Correct));
        await database.Seats.Continue(_link.Key, _attempt.Browser, Cancel);
        _attempt = _attempt with { Seat = (await database.Seats.Find(_attempt.Browser, _link.Candidate, Cancel))! };
        await _attempt.Answers(0, Correct);
        await Type(changesText ? "By luck." : "By votes.", number: 1);
        await StayUp(minutes: 10);

        var report = await Report();
        Assert.Equal((changesText ? 1 : 1.5, changesText), (report.Candidate.Points, report.Items[1].Score is null));
        Assert.Equal(TimeSpan.FromMinutes(40), report.Candidate.Took);
        Assert.IsType<TeamRefusal.AlreadyFinished>(
            (await database.Seats.Continue(_link.Key, _attempt.Browser, Cancel)).Refusal);
    }

    private Task<Result<Draft>> Type(string text, int number = 0, DateTimeOffset? receivedAt = null) =>
        database.Services.GetRequiredService<TypedAnswers>().Write(
            _attempt.Browser,
            _attempt.Seat.Session,
            index: 1,
            new Draft(text, number),
            (_, typed) => OpenQuestion.Submission(found: "", typed),
            receivedAt,
            Cancel);

    private async Task<CandidateReport> Report() =>
        (await database.TeamReports.GetReport(_team.Viewer, _team.Id, _link.Candidate, Cancel))!;

    private Task StayUp(int minutes) => Advance(minutes, sinceLastBeat: 0);

    private Task GoDown(int minutes) => Advance(minutes, sinceLastBeat: minutes);

    private async Task Advance(int minutes, int sinceLastBeat)
    {
        await using var db = database.Context();
        await db.Heartbeats.ExecuteDeleteAsync(Cancel);
        await Heartbeat.Beat(Cancel);
        database.Clock.Advance(TimeSpan.FromMinutes(minutes));
        var at = (await db.GetServerTime(Cancel) ?? database.Clock.Now).AddMinutes(-sinceLastBeat);
        await db.Heartbeats.ExecuteUpdateAsync(set => set.SetProperty(row => row.At, at), Cancel);
    }
}

public sealed class AttemptClocksOnSqlite(SqliteWithoutBank fixture)
    : AttemptClockTests(fixture.Database), IClassFixture<SqliteWithoutBank>;

public sealed class AttemptClocksOnPostgreSql(PostgreSqlWithoutBank fixture)
    : AttemptClockTests(fixture.Database), IClassFixture<PostgreSqlWithoutBank>;
