using Interview.Data.Partners;
using Interview.Data.Tests.Databases;
using Interview.Data.Tests.Shortcuts;
using Interview.Mocks.Sessions;
using Microsoft.Extensions.DependencyInjection;

using static Interview.Data.Tests.Partners.Club;

namespace Interview.Data.Tests.Partners;

/// <summary>From looking for a partner to a match that both have agreed to.</summary>
public abstract class BookingTests(Database database)
{
    private static CancellationToken Cancel => TestContext.Current.CancellationToken;

    [Fact]
    public async Task Both_are_asked_and_the_second_yes_books_it_with_a_task_for_each()
    {
        await using var club = await Open(database);
        var (ana, ben) = (await club.Seeker("Ana", Evening), await club.Seeker("Ben", Evening));

        var letters = await club.Tick();
        var match = letters[0].Match.Id;
        await club.Accept(ana, match);
        var before = await club.View(ana, match);
        await club.Accept(ben, match);

        var (hers, his) = (await club.View(ana, match), await club.View(ben, match));
        Assert.Equal([MatchEmailKind.Proposed, MatchEmailKind.Proposed], letters.Select(letter => letter.News));
        Assert.Equal((MatchState.Proposed, MatchState.Agreed), (before.State, hers.State));
        Assert.Equal(new MatchTime(club.At(Evening), 2, 45), hers.Time);
        Assert.Equal(
            (true, false, "shortener", "limiter"), (hers.AsksFirst, his.AsksFirst, hers.AskedMock, his.AskedMock));
        Assert.Null(hers.OwnMock);
        Assert.Equal([MatchEmailKind.Agreed, MatchEmailKind.Agreed], (await club.Tick()).Select(letter => letter.News));
        Assert.Equal(match, (await club.Matches.FindNext(ben, Cancel))!.Id);
    }

    [Theory]
    [InlineData(true, 12)]
    [InlineData(false, 48)]
    public async Task After_a_question_that_is_left_open_the_next_one_is_asked(bool emails, int hours)
    {
        await using var club = await Open(database, emails: emails);
        var (ana, ben) = (await club.Seeker("Ana", Evening + 48), await club.Seeker("Ben", Evening + 48));
        await club.Tick();
        var first = (await club.Open(ana)).Single().Id;
        await club.Accept(ana, first);
        var cy = await club.Seeker("Cy", Evening + 48);

        club.AdvanceTo(9 + hours, minutes: -1);
        Assert.Equal(MatchState.Proposed, (await club.View(ana, first)).State);
        club.AdvanceTo(9 + hours, minutes: 1);
        await club.Tick();

        Assert.IsType<MatchRefusal.Ended>((await club.Accept(ben, first)).Refusal);
        Assert.Equal(
            (await club.Open(cy)).Single(summary => summary.Kind == MatchOrigin.Paired).Id,
            (await club.Open(ana)).Single().Id);
    }

    [Fact]
    public async Task Three_are_asked_once_a_day_and_the_first_yes_makes_the_match()
    {
        await using var club = await Open(database);
        var (busy, other, _) = await club.Pair();
        var (quiet, idle) = (await club.Seeker("Quinn"), await club.Seeker("Ida"));
        await club.GetService<PartnerProfiles>().Save(
            quiet, new("Quinn", InterviewLevel.Senior) { IsAdult = true, TakesQuestions = false }, Cancel);
        await club.Tick();
        var (cy, dee) = (await club.Seeker("Cy", Evening + 72), await club.Member("Dee"));

        var questions = (await club.Tick()).ToDictionary(letter => letter.User, letter => letter.Match.Id);
        await club.StartSearch(dee, Evening + 96);
        var second = await club.Tick();

        Assert.Equal(new[] { busy, other, idle }.Order(), questions.Keys.Order());
        Assert.Equal([cy], second.Select(letter => letter.User));
        (await club.Accept(busy, questions[busy])).Succeeded();
        Assert.IsType<MatchRefusal.Ended>((await club.Accept(idle, questions[idle])).Refusal);
        Assert.Equal([MatchState.Agreed], (await club.Open(cy)).Select(match => match.State));
        var both = await Task.WhenAll((await club.Open(busy)).Select(match => club.View(busy, match.Id)));
        Assert.Equal(2, both.Select(match => match.CallKey).OfType<string>().Distinct(StringComparer.Ordinal).Count());
    }

    [Fact]
    public async Task What_someone_withdraws_is_not_proposed_again()
    {
        await using var club = await Open(database);
        await club.Seeker("Ben", Evening);
        var ana = await club.Seeker("Ana", Evening);
        var match =
            await club.GetService<Matchmaker>().StartSearch(ana, (club.At(Evening), InterviewLevel.Senior), Cancel);

        await club.Rooms.Leave(ana, match!.Value, Cancel);

        Assert.Empty(await club.Tick());
    }

    [Fact]
    public async Task A_yes_at_the_last_moment_is_no_miss_for_someone_who_has_not_heard_of_it()
    {
        await using var club = await Open(database);
        var (ana, ben) = (await club.Seeker("Ana", 18), await club.Seeker("Ben"));
        var question = (await club.Tick()).Single().Match.Id;
        club.AdvanceTo(16.5);

        await club.Accept(ben, question);

        Assert.True((await club.View(ana, question)).NeedsConfirming);
        club.AdvanceTo(20);
        await club.Tick();
        Assert.Equal(((0, 0), (0, 1)), ((await club.Home(ana)).Record, (await club.Home(ben)).Record));
    }

    [Fact]
    public async Task A_question_is_withdrawn_when_its_hours_are_no_longer_free()
    {
        await using var club = await Open(database);
        var (ana, ben) = (await club.Seeker("Ana", Evening), await club.Seeker("Ben"));
        var question = (await club.Tick()).Single().Match.Id;

        await club.StartSearch(ana, Evening + 24);

        Assert.IsType<MatchRefusal.Ended>((await club.Accept(ben, question)).Refusal);
    }

    [Fact]
    public async Task Another_time_needs_a_new_yes_and_moves_in_the_calendar_and_a_cancellation_leaves_it()
    {
        await using var club = await Open(database);
        var (ana, ben, match) = await club.Pair();
        var key = (await club.Home(ben)).CalendarKey;

        Assert.IsType<MatchRefusal.TimeUnavailable>(
            (await club.Matches.Reschedule(ana, match, club.At(Evening + 5), Cancel)).Refusal);
        (await club.Matches.Reschedule(ana, match, club.At(Evening + 24), Cancel)).Succeeded();
        Assert.Empty((await club.GetService<PartnerProfiles>().FindCalendar(key, Cancel))!);
        await club.Accept(ben, match);
        var moved = (await club.GetService<PartnerProfiles>().FindCalendar(key, Cancel))!.Single();
        await club.Rooms.Leave(ana, match, Cancel);

        Assert.Equal((match, club.At(Evening + 24), 1), (moved.Id, moved.Time.Start, moved.Moves));
        Assert.Empty((await club.GetService<PartnerProfiles>().FindCalendar(key, Cancel))!);
        Assert.Equal((false, true), ((await club.Home(ana)).IsLooking, (await club.Home(ben)).IsLooking));
        Assert.Equal((0, 0), (await club.Home(ana)).Record);
        Assert.True((await club.Matches.FindNext(ben, Cancel))!.IsUnaware);
        await club.Rooms.RecordHeartbeat(ben, match, Cancel);
        Assert.Null(await club.Matches.FindNext(ben, Cancel));
    }

    [Fact]
    public async Task After_an_hour_without_still_good_the_other_one_can_look_for_someone_else()
    {
        await using var club = await Open(database);
        var (ana, ben, match) = await club.Pair();
        await club.Tick();

        club.AdvanceTo(Evening - 3);
        Assert.Equal(
            [MatchEmailKind.StillGood, MatchEmailKind.StillGood], (await club.Tick()).Select(letter => letter.News));
        Assert.Empty(await club.Tick());
        await club.Accept(ana, match);
        club.AdvanceTo(Evening - 2, minutes: -1);
        Assert.False((await club.View(ana, match)).IsPartnerSilent);
        club.AdvanceTo(Evening - 2);
        Assert.True((await club.View(ana, match)).IsPartnerSilent);
        await club.Rooms.CancelUnconfirmed(ana, match, Cancel);

        Assert.True(await club.Home(ana) is { IsLooking: true, Record: (0, 0) });
        Assert.Equal(MatchState.Canceled, (await club.View(ben, match)).State);
    }

    [Fact]
    public async Task Misses_bring_an_earlier_reminder_then_one_match_at_a_time_then_only_the_line()
    {
        await using var club = await Open(database);
        var ana = await club.Member("Ana");
        await Miss(Evening, lateCancel: false);
        await Miss(Evening + 72, lateCancel: true);

        var strict = await club.Book(ana, await club.Member("Dee"), Evening + 144);
        Assert.False((await club.Home(ana)).CanBook);
        club.AdvanceTo(Evening + 120);
        Assert.True(await club.View(ana, strict) is { NeedsConfirming: true, MustConfirm: true });
        club.AdvanceTo(Evening + 142);
        await club.Tick();
        Assert.Equal(MatchState.Canceled, (await club.View(ana, strict)).State);

        var third = await Miss(Evening + 216, lateCancel: true);
        Assert.Equal(club.At(Evening + 216).AddDays(14), (await club.Home(ana)).OnlyNowUntil);
        Assert.NotNull(await club.GetService<PartnerQueue>().JoinOrRenew(ana, Cancel));
        (await club.Matches.ExplainNoShow(ana, third, NoShowReason.Connection, Cancel)).Succeeded();
        Assert.True(await club.Home(ana) is { OnlyNowUntil: null, Record: (0, 2) });

        async Task<Guid> Miss(int start, bool lateCancel)
        {
            var partner = await club.Member("Ben");
            var match = await club.Book(ana, partner, start);
            club.AdvanceTo(start - 2.5);
            await Task.WhenAll(club.Accept(ana, match), club.Accept(partner, match));
            await (lateCancel ? club.Rooms.Leave(ana, match, Cancel) : Task.CompletedTask);
            await club.GetService<Matchmaker>().Stop(partner, Cancel);
            club.AdvanceTo(start + 2);
            await club.GetService<MatchUpkeep>().Advance(Cancel);
            Assert.True((await club.View(ana, match)).OwesExcuse);
            return match;
        }
    }

    [Fact]
    public async Task The_line_has_only_those_whose_page_is_open_and_reaches_further_with_time()
    {
        await using var club = await Open(database);
        var line = club.GetService<PartnerQueue>();
        var (gone, ana) = (await club.Member("Gus"), await club.Member("Ana"));
        var staff = await club.Member("Sol", InterviewLevel.Staff);
        await line.JoinOrRenew(gone, Cancel);
        club.AdvanceTo(9, minutes: 1);

        Assert.True(await line.JoinOrRenew(ana, Cancel) is { Others: 0, Match: null });
        Assert.True(await line.JoinOrRenew(staff, Cancel) is { Others: 1, Match: null });
        club.AdvanceTo(9, minutes: 2);
        await line.JoinOrRenew(staff, Cancel);
        var match = (await line.JoinOrRenew(ana, Cancel))!.Match!.Value;
        await club.Matches.Accept(staff, match, ["feed"], isShort: true, Cancel);
        await club.Accept(ana, match);

        Assert.True(await club.View(ana, match) is { IsOpen: true, AsksFirst: false, Time.Minutes: 25 });
        Assert.True(await line.JoinOrRenew(gone, Cancel) is { Others: 0, Match: null });
    }

    [Fact]
    public async Task Two_nodes_never_give_one_person_two_mocks_at_once()
    {
        await using var club = await Open(database);
        await using var second = await Node(database, PartnerScope.Everyone);
        Matchmaker[] makers = [club.GetService<Matchmaker>(), second.GetRequiredService<Matchmaker>()];
        Matches[] nodes = [club.Matches, second.GetRequiredService<Matches>()];
        var people = new List<Guid>();
        while (people.Count < 15)
        {
            people.Add(await club.Seeker("Sam", people.Count < 9 ? [Evening] : []));
        }

        for (var session = 0; session < 3; session++)
        {
            await Task.WhenAll([
                .. makers.Select(maker => Task.Run(() => maker.Match(Cancel), Cancel)),
                .. people.Select((user, index) =>
                    makers[index % 2].StartSearch(user, (club.At(Evening), InterviewLevel.Senior), Cancel)),
            ]);
            var open = await Task.WhenAll(people.Select(club.Open));
            await Task.WhenAll(people.SelectMany((user, index) => open[index].Select((match, number) =>
                nodes[(index + number) % 2].Accept(user, match.Id, ["feed"], cancel: Cancel))));
        }

        var booked = (await Task.WhenAll(people.Select(club.Open)))
            .Select(all => all.Count(match => match.State == MatchState.Agreed)).ToList();
        Assert.Equal(1, booked.Max());
        Assert.InRange(booked.Sum(), 10, people.Count);
    }
}

public sealed class BookingOnSqlite(SqliteDatabase database) : BookingTests(database), IClassFixture<SqliteDatabase>;

public sealed class BookingOnPostgreSql(PostgreSqlDatabase database)
    : BookingTests(database), IClassFixture<PostgreSqlDatabase>;
