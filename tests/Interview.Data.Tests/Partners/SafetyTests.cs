using System.Text.Json;
using Interview.Data.Accounts;
using Interview.Data.Crash;
using Interview.Data.Hiring.Assessing;
using Interview.Data.Hiring.Sets;
using Interview.Data.Mocks;
using Interview.Data.Partners;
using Interview.Data.Tests.Databases;
using Interview.Data.Tests.Hiring;
using Interview.Data.Tests.Shortcuts;
using Interview.Mocks.Sessions;

using static Interview.Data.Tests.Partners.Club;

namespace Interview.Data.Tests.Partners;

/// <summary>Who may take part, what each sees, and what a report does.</summary>
public abstract class SafetyTests(Database database)
{
    private static readonly PartnerFeedback Feedback = new(default, ["Scope", "API"], "Estimates", "caching", "");

    private static CancellationToken Cancel => TestContext.Current.CancellationToken;

    [Fact]
    public async Task The_name_comes_after_both_have_agreed_and_the_account_never_does()
    {
        await using var club = await Open(database);
        var ana = await club.Seeker("Anastasia", Evening);
        var ben = await club.Seeker("Ben", Evening);
        var offered = JsonSerializer.Serialize((await club.Home(ben)).Offers);
        var match = (await club.Tick())[0].Match.Id;
        await club.Accept(ana, match);
        var before = await Seen();

        await club.Accept(ben, match);

        var after = await Seen();
        Assert.Contains("Interviews", offered, StringComparison.Ordinal);
        Assert.DoesNotContain("Anastasia", offered + before, StringComparison.Ordinal);
        Assert.Contains("Anastasia", after, StringComparison.Ordinal);
        Assert.All(
            [$"{ana}", "example.org"],
            secret => Assert.DoesNotContain(secret, offered + before + after, StringComparison.Ordinal));

        async Task<string> Seen() =>
            JsonSerializer.Serialize(new object[] { await club.View(ben, match), await club.Home(ben) });
    }

    [Fact]
    public async Task No_one_else_sees_or_changes_a_match_or_gets_into_its_room()
    {
        await using var club = await Open(database);
        var (ana, _, match) = await club.Pair();
        var eve = await club.Member("Eve");
        club.AdvanceTo(Evening);
        var session = (await club.Session(ana, (await club.Rooms.Enter(ana, match, Cancel))!.Value))!;

        await club.Rooms.Leave(eve, match, Cancel);

        Assert.Null(await club.Matches.Find(eve, match, Cancel));
        Assert.Null(await club.Rooms.Enter(eve, match, Cancel));
        Assert.Null(await club.GetService<MockInvitations>().Join(eve, session.InviteKey!, Cancel));
        Assert.IsType<Refusal.NotFound>(
            (await club.GetService<PartnerReports>().Send(eve, match, ReportReason.Rude, "", Cancel)).Refusal);
        Assert.Equal(MatchState.Agreed, (await club.View(ana, match)).State);
    }

    [Theory]
    [InlineData("Zoë O’Neil-Ng", true, true)]
    [InlineData("प्रिया", true, true)]
    [InlineData("Ana", false, false)]
    [InlineData("", true, false)]
    [InlineData("call 5550100", true, false)]
    [InlineData("ana@example.org", true, false)]
    [InlineData("example.org", true, false)]
    public async Task Strangers_are_18_and_their_names_carry_no_contact_details(string name, bool isAdult, bool isSaved)
    {
        await using var club = await Open(database);

        var fault = await club.GetService<PartnerProfiles>().Save(
            await club.Account(), new(name, InterviewLevel.Mid) { IsAdult = isAdult }, Cancel);

        Assert.Equal(isSaved, fault is null);
    }

    [Theory]
    [InlineData(PartnerScope.Off, PartnerAccess.Off, PartnerAccess.Off)]
    [InlineData(PartnerScope.Team, PartnerAccess.NoAccount, PartnerAccess.NoTeam)]
    [InlineData(PartnerScope.Company, PartnerAccess.NoAccount, PartnerAccess.NoCompany)]
    public async Task Who_may_not_take_part_is_told_why(
        PartnerScope scope, PartnerAccess ofVisitor, PartnerAccess ofAccount)
    {
        await using var club = await Open(database, scope);
        var (visitor, account) = (await database.Visitors.Create(Cancel), await club.Account("gmail.com"));

        Assert.Equal((ofVisitor, ofAccount), ((await club.Home(visitor)).Access, (await club.Home(account)).Access));
        Assert.NotNull(await club.GetService<PartnerProfiles>().Save(account, new("Ana", InterviewLevel.Mid), Cancel));
        Assert.Null(await club.GetService<PartnerQueue>().JoinOrRenew(account, Cancel));
    }

    [Theory]
    [InlineData(PartnerScope.Team)]
    [InlineData(PartnerScope.Company)]
    public async Task Colleagues_meet_only_each_other_and_may_paste_a_link(PartnerScope scope)
    {
        await using var club = await Open(database, scope);
        var (team, other) = (await TestTeam.Create(database), await TestTeam.Create(database));
        await team.ConfirmsAddresses();
        var outsider = scope == PartnerScope.Team ? other.Owner : await club.Account("other.example");
        await club.StartSearch(await club.Member("Oz", account: outsider), Evening);
        var (ana, ben) =
            (await club.Member("Ana", account: team.Owner), await club.Member("Ben", account: team.Viewer));
        Assert.Empty((await club.Home(await club.StartSearch(ana, Evening))).Others);

        var match = await club.Book(ana, ben);

        Assert.IsType<MatchRefusal.InvalidLink>(
            (await club.Matches.SetLink(ana, match, "javascript:alert(1)", Cancel)).Refusal);
        (await club.Matches.SetLink(ana, match, "https://meet.example/abc", Cancel)).Succeeded();
        Assert.Equal("https://meet.example/abc", (await club.View(ben, match)).Link);
    }

    [Fact]
    public async Task Strangers_cannot_paste_a_link()
    {
        await using var club = await Open(database);
        var (ana, _, match) = await club.Pair();

        Assert.IsType<MatchRefusal.LinksNotAllowed>(
            (await club.Matches.SetLink(ana, match, "https://meet.example/abc", Cancel)).Refusal);
    }

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public async Task A_reviewer_never_meets_a_candidate_of_their_team_even_if_they_were_matched_before(bool byAddress)
    {
        await using var club = await Open(database);
        var (team, address) = (await TestTeam.Create(database), $"{Guid.NewGuid():n}@example.org");
        var reviewer = await club.Member("Ana", account: team.Reviewer);
        var applicant =
            await club.Member(
                "Ben", account: (await club.GetService<UserActions>().Add(address, by: null, Cancel)).Succeeded());
        var match = await club.Book(reviewer, applicant);
        var asked = database.Bank.Put(SelfGraded.Ask($"{team.Id:n}/a"));
        var assessment = await team.Assesses(await team.Publishes(new FixedPart(asked.Id)));

        var invited = new NewCandidate("Some Name", byAddress ? address.ToUpperInvariant() : "other@example.org");
        var link = (await database.Repeatable.InviteAll(
            team.Curator, team.Id, assessment, [invited], Cancel)).Succeeded().Single();
        await (byAddress ? Task.CompletedTask : database.Seats.Start(link.Key, applicant, Cancel));
        await club.Tick();

        Assert.Equal(MatchState.Canceled, (await club.View(reviewer, match)).State);
        club.AdvanceTo(Evening + 48);
        await Task.WhenAll(club.StartSearch(reviewer, Evening + 72), club.StartSearch(applicant, Evening + 72));
        Assert.Empty(await club.Tick());
    }

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public async Task Two_who_have_met_can_meet_again_after_a_month_unless_one_said_never(bool isNever)
    {
        await using var club = await Open(database);
        var (ana, ben, match) = await club.Pair();
        club.AdvanceTo(Evening);
        await club.Start(ana, ben, match);
        await club.Rooms.Leave(ana, match, Cancel);
        await club.Matches.SetBlocked(ana, match, isNever, Cancel);

        Assert.Empty(await OffersOn(day: 29));
        Assert.Equal(isNever ? 0 : 1, (await OffersOn(day: 31)).Count);
        Assert.False((await club.View(ben, match)).IsNeverAgain);

        async Task<IReadOnlyList<PartnerOffer>> OffersOn(int day)
        {
            club.AdvanceTo(Evening + (24 * day));
            await club.StartSearch(ana, Evening + (24 * (day + 1)));
            return (await club.Home(await club.StartSearch(ben, Evening + (24 * (day + 1))))).Offers;
        }
    }

    [Fact]
    public async Task A_report_ends_the_mock_looks_like_leaving_and_two_pause_the_account_until_they_are_read()
    {
        await using var club = await Open(database);
        var (reports, hal) = (club.GetService<PartnerReports>(), await club.Member("Hal"));
        var first = await Report(await club.Member("Ana"), Evening);
        Assert.Equal(PartnerAccess.Open, (await club.Home(hal)).Access);
        await Report(await club.Member("Ben"), Evening + 48);

        var (view, unread) =
            (await club.View(hal, first), (await reports.ListUnread(Cancel)).Where(report => report.About == hal)
                .ToList());

        Assert.True(view is { State: MatchState.Left, HasReported: false, IsNeverAgain: false });
        Assert.DoesNotContain(
            "Sold",
            JsonSerializer.Serialize(await database.Data.Export(hal)["matches with partners"].ToListAsync(Cancel)),
            StringComparison.Ordinal);
        Assert.Equal(["Sold a course", "Sold a course"], unread.Select(report => report.Text));
        Assert.Equal(PartnerAccess.Paused, (await club.Home(hal)).Access);
        Assert.Null(await club.GetService<PartnerQueue>().JoinOrRenew(hal, Cancel));
        await reports.MarkRead(unread[0].Match, unread[0].By, Cancel);
        Assert.Equal(PartnerAccess.Open, (await club.Home(hal)).Access);
        Assert.IsType<MatchRefusal.AlreadyReported>(
            (await club.Matches.SetBlocked(unread[0].By, first, isBlocked: false, Cancel)).Refusal);

        async Task<Guid> Report(Guid reporter, int start)
        {
            var match = await club.Book(hal, reporter, start);
            club.AdvanceTo(start);
            var session = await club.Start(hal, reporter, match);
            (await reports.Send(reporter, match, ReportReason.Soliciting, "Sold a course", Cancel)).Succeeded();
            Assert.Null(await club.Session(hal, session));
            return match;
        }
    }

    [Fact]
    public async Task A_report_stays_after_the_reported_account_is_deleted()
    {
        await using var club = await Open(database);
        var (ana, ben, match) = await club.Pair();
        var reports = club.GetService<PartnerReports>();
        (await reports.Send(ana, match, ReportReason.Soliciting, "Sold a course", Cancel)).Succeeded();

        await database.Data.Delete(ben, Cancel);

        var report = Assert.Single(await reports.ListUnread(Cancel), report => report.Match == match);
        Assert.True(report is { Name: null, Text: "Sold a course" });
        await reports.MarkRead(match, ana, Cancel);
        Assert.DoesNotContain(report, await reports.ListUnread(Cancel));
    }

    [Fact]
    public async Task Feedback_loses_its_name_when_the_interviewer_is_deleted()
    {
        await using var club = await Open(database);
        var (ana, ben, match) = await club.Pair();
        await HoldFirstSession(club, ana, ben, match);
        (await club.GetService<MatchFeedback>().Send(ana, match, Feedback, Cancel)).Succeeded();

        await database.Data.Delete(ana, Cancel);
        club.AdvanceTo(Evening + 25);
        await club.Tick();

        Assert.Equal(
            "Anonymous", Assert.Single(await club.GetService<MatchFeedback>().ListReceived(ben, Cancel)).Feedback.From);
    }

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public async Task Feedback_after_a_report_is_exported_to_its_author_but_never_shown(bool isSentBeforeReport)
    {
        await using var club = await Open(database);
        var (ana, ben, match) = await club.Pair();
        await HoldFirstSession(club, ana, ben, match);

        Result<Done>[] outcomes = isSentBeforeReport ? [await Send(), await Report()] : [await Report(), await Send()];
        Assert.All(outcomes, outcome => outcome.Succeeded());
        club.AdvanceTo(Evening + 25);
        await club.Tick();

        Assert.Single(await database.Data.Export(ana)["feedback to partners"].ToListAsync(Cancel));
        Assert.Empty(await club.GetService<MatchFeedback>().ListReceived(ben, Cancel));

        Task<Result<Done>> Send() => club.GetService<MatchFeedback>().Send(ana, match, Feedback, Cancel);
        Task<Result<Done>> Report() =>
            club.GetService<PartnerReports>().Send(ben, match, ReportReason.Soliciting, "", Cancel);
    }

    private static async Task HoldFirstSession(Club club, Guid interviewer, Guid candidate, Guid match)
    {
        club.AdvanceTo(Evening);
        var session = await club.Start(interviewer, candidate, match);
        await club.AddEvent(interviewer, session, new MockEnded(MockRole.Interviewer));
    }
}

public sealed class SafetyOnSqlite(SqliteDatabase database) : SafetyTests(database), IClassFixture<SqliteDatabase>;

public sealed class SafetyOnPostgreSql(PostgreSqlDatabase database)
    : SafetyTests(database), IClassFixture<PostgreSqlDatabase>;
