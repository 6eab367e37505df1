using Interview.Data.Emails;
using Interview.Data.Hiring.Assessing;
using Interview.Data.Hiring.Messages;
using Interview.Data.Hiring.Webhooks;
using Interview.Data.Outages;
using Interview.Data.Tests.Databases;
using Interview.Data.Tests.Formats;
using Interview.Data.Tests.Hiring;
using Interview.Data.Tests.Hiring.Messages;
using Interview.Data.Tests.Mocks;
using Interview.Data.Tests.Shortcuts;
using Interview.Mocks.Sessions;
using Microsoft.EntityFrameworkCore;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Hosting;

using HiringTest = Interview.Data.Tests.Hiring.Records.Round;

namespace Interview.Data.Tests.Operating;

/// <summary>Tests begin with a node that has just started, and a 30-minute hiring test that no one has begun.</summary>
public abstract class IdleHeartbeatTests(Database database) : IAsyncLifetime
{
    private const int ReconnectSeconds = 30;

    private static readonly TimeSpan Minute = TimeSpan.FromMinutes(1);
    private static readonly TimeSpan Hour = TimeSpan.FromHours(1);

    private readonly List<ServiceProvider> _otherNodes = [];
    private ServiceProvider _node = null!;
    private HiringTest _test = null!;

    private static CancellationToken Cancel => TestContext.Current.CancellationToken;

    public async ValueTask InitializeAsync()
    {
        await database.InitializeAsync();
        _test = await HiringTest.Create(database);
        _node = database.Services;
        _node.GetRequiredService<SiteHeartbeat>().IsEnabled = true;
        await _node.RunPeriodicServices();
    }

    public async ValueTask DisposeAsync()
    {
        foreach (var node in _otherNodes)
        {
            await node.DisposeAsync();
        }

        await database.DisposeAsync();
        GC.SuppressFinalize(this);
    }

    [Fact]
    public async Task The_heartbeat_is_written_only_while_an_attempt_runs()
    {
        Assert.False(await WritesWithin(Hour));

        var attempt = await StartAttempt();
        Assert.True(await WritesWithin(SiteHeartbeat.Interval));
        Assert.True(await WritesWithin(SiteHeartbeat.Interval));

        await attempt.Submits();
        Assert.False(await WritesWithin(SiteHeartbeat.Interval));
    }

    [Fact]
    public async Task The_heartbeat_is_written_until_a_mock_round_is_paused_or_abandoned()
    {
        var round = await Round.Alone(database);
        Assert.False(await WritesWithin(Minute));

        await round.Clock(MockEventKind.Started);
        Assert.True(await WritesWithin(SiteHeartbeat.Interval));
        await round.Clock(MockEventKind.Paused);
        Assert.False(await WritesWithin(Minute));
        await round.Clock(MockEventKind.Resumed);
        Assert.True(await WritesWithin(SiteHeartbeat.Interval));

        await StayUp(2 * Hour);
        Assert.False(await WritesWithin(Minute));
    }

    [Fact]
    public async Task Starting_the_app_a_day_after_a_mock_round_was_left_keeps_the_database_idle()
    {
        var round = await Round.Alone(database);
        await round.Clock(MockEventKind.Started);
        await StayUp(Minute);
        await Pass(24 * Hour);

        await Restart();

        Assert.Equal(1, await ReadMinutes(round));
        await StayUp(Minute);
        Assert.False(await WritesWithin(SiteHeartbeat.Interval));
    }

    [Theory, InlineData(false), InlineData(true)]
    public async Task Clocks_that_start_after_an_idle_day_get_no_time_for_it(bool isOnNewNode)
    {
        await StayUp(24 * Hour);
        var attempt = await StartAttempt();
        var round = await Round.Alone(database);
        await round.Clock(MockEventKind.Started);
        await Pass(SiteHeartbeat.Interval);

        await (isOnNewNode ? Restart() : _node.RunPeriodicServices());

        Assert.Equal(30 * 60 - 3, await ReadSecondsLeft(attempt));
        Assert.Single((await round.SeenBy(MockRole.Candidate)).Events);
    }

    [Fact]
    public async Task A_crash_before_the_first_heartbeat_of_a_clock_gives_back_the_outage_and_no_more()
    {
        var abandoned = await Round.Alone(database);
        await abandoned.Clock(MockEventKind.Started);
        await StayUp(2 * Hour);
        await StayUp(22 * Hour);
        var attempt = await StartAttempt();
        var round = await Round.Alone(database);
        await round.Clock(MockEventKind.Started);
        (await abandoned.AddEvent(MockRole.Candidate, MockEventKind.Said, "Back")).Succeeded();

        await Pass(Hour);
        await Restart();

        Assert.Equal(30 * 60 + ReconnectSeconds, await ReadSecondsLeft(attempt));
        Assert.Equal((0, 24 * 60), (await ReadMinutes(round), await ReadMinutes(abandoned)));
    }

    [Fact]
    public async Task An_attempt_that_timed_out_before_an_idle_day_stays_finished_after_a_restart()
    {
        var attempt = await StartAttempt();
        await StayUp(29 * Minute);
        await StayUp(2 * Minute);
        await StayUp(24 * Hour);

        await Restart();

        Assert.Equal(-(24 * 60 + 1) * 60, await ReadSecondsLeft(attempt));
    }

    [Theory, InlineData(true), InlineData(false)]
    public async Task An_invitation_is_extended_only_by_an_outage_in_which_it_expired(bool isOutage)
    {
        await StayUp(24 * Hour);
        var deadline = await InviteFor(10 * Hour);
        await StayUp(9 * Hour);
        Assert.False(await WritesWithin(Minute));

        await (isOutage ? Pass(2 * Hour) : StayUp(2 * Hour));
        await Restart();

        await using var db = database.Context();
        var extension = (await db.Candidates.SingleAsync(Cancel)).Deadline - deadline;
        Assert.Equal(isOutage ? 2 : 0, Math.Round(extension!.Value.TotalHours));
    }

    [Fact]
    public async Task A_deadline_that_an_outage_extended_is_emailed()
    {
        await StayUp(24 * Hour);
        await InviteFor(10 * Hour);
        await using var db = database.Context();
        await InvitationStore.RestoreEmailState(db.Candidates, EmailState.Sent);
        await StayUp(9 * Hour);

        await Pass(2 * Hour);
        await Restart();

        var change = Assert.Single(await database.Delivers<InvitationChange>());
        Assert.Equal((await db.Candidates.SingleAsync(Cancel)).Deadline, change.To.Facts.Deadline);
    }

    [Fact]
    public async Task An_invitation_whose_expiry_was_published_between_two_heartbeats_stays_expired()
    {
        var deadline = await InviteFor(Minute);
        await Pass(Minute);
        await _node.GetRequiredService<InvitationStatusPublisher>().PublishChanges(Cancel);
        await StayUp(Minute);
        await StayUp(24 * Hour);

        await Restart();

        await using var db = database.Context();
        Assert.Equal(deadline, (await db.Candidates.SingleAsync(Cancel)).Deadline);
    }

    [Fact]
    public async Task A_node_that_stops_records_that_it_was_up_until_then()
    {
        await StayUp(24 * Hour);

        await _node.GetServices<IHostedService>().OfType<SiteHeartbeatService>().Single().StopAsync(Cancel);

        await using var db = database.Context();
        var now = await db.GetServerTime(Cancel) ?? database.Clock.Now;
        Assert.InRange(now - await ReadHeartbeat(), TimeSpan.Zero, Hour);
    }

    private async Task<Attempt> StartAttempt() => await Attempt.Start(database, (await _test.Invites(1))[0].Key);

    /// <summary>Invites someone with a deadline of their own, and returns it.</summary>
    private async Task<DateTimeOffset> InviteFor(TimeSpan duration)
    {
        var deadline = database.Clock.Now + duration;
        var person = new NewCandidate("Ann", "a@example.org") { Deadline = deadline };
        await database.Repeatable.InviteAll(_test.Team.Curator, _test.Team.Id, _test.Assessment, [person], Cancel);
        return deadline;
    }

    private async Task<double> ReadSecondsLeft(Attempt attempt)
    {
        await using var db = database.Context();
        var session = await db.Sessions.SingleAsync(row => row.Id == attempt.Seat.Session, Cancel);
        return Math.Round((session.Deadline - database.Clock.Now)!.Value.TotalSeconds);
    }

    private async Task<double> ReadMinutes(Round round) =>
        Math.Round(MockTimes.Compute(await round.SeenBy(MockRole.Candidate), database.Clock.Now).Total.TotalMinutes);

    private async Task<DateTimeOffset> ReadHeartbeat()
    {
        await using var db = database.Context();
        return (await db.Heartbeats.SingleAsync(Cancel)).At;
    }

    private async Task<bool> WritesWithin(TimeSpan duration)
    {
        await Pass(duration);
        var before = await ReadHeartbeat();
        await _node.RunPeriodicServices();
        return await ReadHeartbeat() != before;
    }

    /// <summary>Lets time pass while the node runs. If it writes heartbeats, the last one stands for all.</summary>
    private async Task StayUp(TimeSpan duration)
    {
        await Pass(duration);
        var before = await ReadHeartbeat();
        await using var db = database.Context();
        var now = await db.GetServerTime(Cancel) ?? database.Clock.Now;
        var placeholder = now.AddSeconds(-1);
        await db.Heartbeats.ExecuteUpdateAsync(rows => rows.SetProperty(row => row.At, placeholder), Cancel);
        await _node.RunPeriodicServices();
        await db.Heartbeats.Where(row => row.At == placeholder)
            .ExecuteUpdateAsync(rows => rows.SetProperty(row => row.At, before), Cancel);
    }

    /// <summary>Lets time pass in which no node does anything.</summary>
    private async Task Pass(TimeSpan duration)
    {
        database.Clock.Advance(duration);
        await using var db = database.Context();

        // PostgreSQL's own clock can't be moved, so the heartbeat moves back instead.
        if (await db.GetServerTime(Cancel) is not null)
        {
            var at = await ReadHeartbeat() - duration;
            await db.Heartbeats.ExecuteUpdateAsync(rows => rows.SetProperty(row => row.At, at), Cancel);
        }
    }

    private async Task Restart()
    {
        _node = await database.Start();
        _otherNodes.Add(_node);
        _node.GetRequiredService<SiteHeartbeat>().IsEnabled = true;
        await _node.RunPeriodicServices();
    }
}

public sealed class IdleHeartbeatOnSqlite()
    : IdleHeartbeatTests(new SqliteDatabase { Questions = DataFormat.NoQuestions() });

public sealed class IdleHeartbeatOnPostgreSql(OwnServer server)
    : IdleHeartbeatTests(new PostgreSqlDatabase(server) { Questions = DataFormat.NoQuestions() });
