using Interview.Data.Mocks;
using Interview.Data.Partners;
using Interview.Data.Tests.Databases;
using Interview.Data.Tests.Shortcuts;
using Interview.Mocks.Sessions;

using static Interview.Data.Tests.Partners.Club;

namespace Interview.Data.Tests.Partners;

/// <summary>From the room of a match to its feedback.</summary>
public abstract class MeetingTests(Database database)
{
    private static CancellationToken Cancel => TestContext.Current.CancellationToken;

    private static PartnerFeedback Feedback => new(HireCall.LeanYes, ["One", "Two"], "Three", "load/cache", "Say why.");

    [Theory]
    [InlineData(-10, 45)]
    [InlineData(10, 40)]
    [InlineData(25, 30)]
    public async Task The_room_opens_ten_minutes_early_and_both_mocks_shrink_for_a_latecomer(int late, int minutes)
    {
        await using var club = await Open(database);
        var (ana, ben, match) = await club.Pair();
        club.AdvanceTo(Evening, minutes: -11);
        Assert.Null(await club.Rooms.Enter(ana, match, Cancel));
        club.AdvanceTo(Evening, minutes: -10);
        var first = (await club.Rooms.Enter(ana, match, Cancel))!.Value;
        Assert.IsType<MockRefusal.WrongState>((await club.AddEvent(ana, first, new MockStarted())).Refusal);

        club.AdvanceTo(Evening, late);
        Assert.Equal(late > 5, (await club.View(ana, match)).IsPartnerLate);
        await club.AddEvent(ana, await club.Start(ana, ben, match), new MockEnded(MockRole.Interviewer));
        var second = await club.Start(ben, ana, match);

        Assert.Equal(
            (minutes, minutes),
            ((await club.Session(ben, first))!.Minutes, (await club.Session(ben, second))!.Minutes));
    }

    [Fact]
    public async Task Who_stops_waiting_has_kept_the_match_and_who_only_looked_in_early_has_missed_it()
    {
        await using var club = await Open(database);
        var (ana, ben, match) = await club.Pair();
        club.AdvanceTo(Evening, minutes: -10);
        await club.Rooms.Enter(ben, match, Cancel);
        club.AdvanceTo(Evening);
        var session = (await club.Rooms.Enter(ana, match, Cancel))!.Value;
        club.AdvanceTo(Evening, minutes: 5);

        await club.Rooms.Leave(ana, match, Cancel);

        Assert.Null(await club.Rooms.Enter(ben, match, Cancel));
        Assert.Null(await club.Session(ana, session));
        Assert.Equal(((1, 1), (0, 1)), ((await club.Home(ana)).Record, (await club.Home(ben)).Record));
        Assert.True(await club.View(ben, match) is { State: MatchState.Missed, OwnMock: not null });
    }

    [Fact]
    public async Task The_clock_waits_three_minutes_and_then_the_app_takes_over_with_the_same_board()
    {
        await using var club = await Open(database);
        var (ana, ben, match) = await club.Pair();
        club.AdvanceTo(Evening);
        var session = await club.Start(ana, ben, match);
        await club.GetService<MockDocuments>().Write(ben, session, MockDocument.Board, "boxes", basedOn: null, Cancel);

        Assert.True((await Pulse(2, ben)).IsPaused);
        Assert.False((await Pulse(4, ana, ben)).IsPaused);
        Assert.True((await Pulse(6, ben)).IsPaused);
        Assert.False((await Pulse(8, ben)).IsAlone);
        var alone = await Pulse(9, ben);

        Assert.True(alone is { IsAlone: true, IsPaused: false, IsEnded: false });
        Assert.Equal(TimeSpan.FromMinutes(4), MockTimes.Compute(alone, database.Clock.Now).Total);
        Assert.Equal(
            "boxes", (await club.GetService<MockDocuments>().Load(alone, cancel: Cancel))[MockDocument.Board].Text);
        Assert.Null(await club.Session(ana, session));
        Assert.Equal((1, 1), (await club.Home(ana)).Record);

        async Task<MockSession> Pulse(int minute, params Guid[] people)
        {
            club.AdvanceTo(Evening, minute);
            foreach (var person in people.Reverse())
            {
                await club.Rooms.RecordHeartbeat(person, match, Cancel);
            }

            return (await club.Session(ben, session))!;
        }
    }

    [Fact]
    public async Task A_clock_that_the_interviewer_paused_stays_paused_when_a_partner_comes_back()
    {
        await using var club = await Open(database);
        var (ana, ben, match) = await club.Pair();
        club.AdvanceTo(Evening);
        var session = await club.Start(ana, ben, match);
        (await club.AddEvent(ana, session, new ClockPaused())).Succeeded();
        club.AdvanceTo(Evening, 2);
        await club.Rooms.RecordHeartbeat(ben, match, Cancel);

        await club.Rooms.RecordHeartbeat(ana, match, Cancel);

        Assert.True((await club.Session(ben, session))!.IsPaused);
    }

    [Fact]
    public async Task Who_leaves_before_their_turn_to_interview_goes_first_next_time()
    {
        await using var club = await Open(database);
        var (ana, ben, match) = await club.Pair();
        club.AdvanceTo(Evening);
        await club.AddEvent(ana, await club.Start(ana, ben, match), new MockEnded(MockRole.Interviewer));

        await club.Rooms.Leave(ben, match, Cancel);

        var next = await club.Book(await club.Member("Sol", InterviewLevel.Staff), ben, Evening + 48);
        Assert.True((await club.View(ben, next)).AsksFirst);
    }

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public async Task Feedback_is_shown_once_both_have_sent_theirs_or_after_a_day(bool bothSend)
    {
        await using var club = await Open(database);
        var (ana, ben, match) = await club.Pair();
        var feedback = club.GetService<MatchFeedback>();
        club.AdvanceTo(Evening);
        var session = await club.Start(ana, ben, match);
        Assert.IsType<MatchRefusal.FeedbackNotDue>((await feedback.Send(ana, match, Feedback, Cancel)).Refusal);
        await club.AddEvent(ana, session, new MockEnded(MockRole.Interviewer));
        Assert.IsType<MatchRefusal.NeedsTwoStrengths>(
            (await feedback.Send(ana, match, Feedback with { Strengths = ["One"] }, Cancel)).Refusal);
        (await feedback.Send(ana, match, Feedback, Cancel)).Succeeded();
        Assert.IsType<MatchRefusal.FeedbackNotDue>((await feedback.Send(ana, match, Feedback, Cancel)).Refusal);
        await club.AddEvent(ben, await club.Start(ben, ana, match), new MockEnded(MockRole.Interviewer));
        club.AdvanceTo(Evening + 24, minutes: -1);
        await club.Tick();
        Assert.Null((await club.View(ben, match)).Feedback);
        Assert.Empty(await feedback.ListReceived(ben, Cancel));

        club.AdvanceTo(Evening + 24, minutes: bothSend ? -1 : 0);
        var before = await database.States.Get(ben);
        await (bothSend ? feedback.Send(ben, match, Feedback, Cancel) : (Task)club.Tick());

        Assert.NotEqual(before.Revision, (await database.States.Get(ben)).Revision);
        Assert.True(
            await club.View(ben, match) is { State: MatchState.Held, Feedback: { From: "Ana", Words: "Say why." } });
        Assert.Single(await feedback.ListReceived(ben, Cancel));
    }

    [Fact]
    public async Task A_partner_who_deletes_their_account_cancels_the_match()
    {
        await using var club = await Open(database);
        var (ana, ben, match) = await club.Pair();
        await club.Tick();

        await database.Data.Delete(ana, Cancel);

        Assert.True(await club.View(ben, match) is { State: MatchState.Canceled, Partner.Name: null });
        Assert.Equal(MatchEmailKind.Canceled, (await club.Tick()).Single().News);
        Assert.True((await club.Home(ben)).IsLooking);
    }
}

public sealed class MeetingOnSqlite(SqliteDatabase database) : MeetingTests(database), IClassFixture<SqliteDatabase>;

public sealed class MeetingOnPostgreSql(PostgreSqlDatabase database)
    : MeetingTests(database), IClassFixture<PostgreSqlDatabase>;
