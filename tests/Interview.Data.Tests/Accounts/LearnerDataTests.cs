using System.Text.Json;
using Interview.Data.Accounts;
using Interview.Data.Crash;
using Interview.Data.Partners;
using Interview.Data.Preferences;
using Interview.Data.Teams;
using Interview.Data.Teams.Messages;
using Interview.Data.Teams.Sets;
using Interview.Data.Tests.Databases;
using Interview.Data.Tests.Mocks;
using Interview.Data.Tests.Partners;
using Interview.Data.Tests.Sessions;
using Interview.Data.Tests.Teams;
using Interview.Mocks.Rounds;
using Interview.Practice.Planning;
using Microsoft.AspNetCore.Identity;
using Microsoft.EntityFrameworkCore;
using Microsoft.Extensions.DependencyInjection;

namespace Interview.Data.Tests.Accounts;

public abstract class LearnerDataTests(Database database)
{
    [Fact]
    public async Task Deleting_takes_everything_of_the_learner_and_nothing_of_others()
    {
        var owner = await WithEverything();
        var other = await WithEverything();

        await database.Data.Delete(owner.User, Learner.Cancel);

        Assert.All(await Rows(owner.User), table => Assert.Equal((table.Key, 0), (table.Key, table.Value.Count)));
        Assert.All(await Rows(other.User), table => Assert.True(table.Value.Count > 0, table.Key));
        await using var db = database.Context();
        Assert.False(await db.Users.AnyAsync(user => user.Id == owner.User, Learner.Cancel));
    }

    [Fact]
    public async Task A_learner_is_told_no_secret()
    {
        var owner = await WithEverything();

        var told = JsonSerializer.Serialize(await Rows(owner.User));

        await using var db = database.Context();
        var account = await db.Accounts.SingleAsync(row => row.Id == owner.User, Learner.Cancel);
        var tokens = await db.Set<IdentityUserToken<Guid>>()
            .Where(row => row.UserId == owner.User).Select(row => row.Value!).ToListAsync(Learner.Cancel);
        var calendar = await database.Calendars.FindKey(owner.User, Learner.Cancel);
        Assert.Contains(account.Email!, told, StringComparison.Ordinal);
        Assert.All(
            [account.PasswordHash!, account.SecurityStamp!, calendar!, .. tokens],
            secret => Assert.DoesNotContain(secret, told, StringComparison.Ordinal));
    }

    [Fact]
    public async Task An_exam_tells_its_scores_at_its_end()
    {
        var learner = await Learner.StartExam(database);
        await learner.Answers(0, "1");

        var before = JsonSerializer.Serialize(Assert.Single((await Rows(learner.User))["answers"]));
        await learner.Finishes();
        var after = JsonSerializer.Serialize(Assert.Single((await Rows(learner.User))["answers"]));

        Assert.Contains("\"Score\":null", before, StringComparison.Ordinal);
        Assert.Contains("\"Score\":1", after, StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_learner_is_told_that_a_plan_was_stopped()
    {
        var owner = await WithEverything();
        await database.Plans.Stop(owner.User, Learner.Cancel);

        var plan = Assert.Single((await Rows(owner.User))["study plan"]);

        Assert.Contains("\"IsStopped\":true", JsonSerializer.Serialize(plan), StringComparison.Ordinal);
    }

    [Fact]
    public async Task An_interviewer_exports_their_own_words_and_not_the_candidate_s()
    {
        var round = await Round.WithPartner(database);
        await round.Clock(MockEventKind.Started);
        await round.AddEvent(MockRole.Interviewer, MockEventKind.Said, "Why a queue");
        await round.Write(MockRole.Interviewer, MockDocument.Private, "Hesitant");
        await round.AddEvent(MockRole.Candidate, MockEventKind.Said, "Backpressure");
        await round.Write(MockRole.Candidate, MockDocument.Notes, "Backpressure");

        var export = JsonSerializer.Serialize(await Rows(round.Interviewer));

        Assert.Contains("Why a queue", export, StringComparison.Ordinal);
        Assert.Contains("Hesitant", export, StringComparison.Ordinal);
        Assert.DoesNotContain("Backpressure", export, StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_former_member_exports_nothing_from_the_team_s_interviews()
    {
        var team = await TalksToTeam(await database.Visitors.Create(Learner.Cancel));
        Assert.NotEmpty((await Rows(team.Reviewer))["events as interviewer"]);

        await database.Organizations.Remove(team.Owner, team.Id, team.Reviewer, Learner.Cancel);

        Assert.Empty((await Rows(team.Reviewer))["events as interviewer"]);
    }

    [Fact]
    public async Task Text_saved_after_the_end_of_an_interview_is_exported()
    {
        var round = await Round.Alone(database);
        await round.Clock(MockEventKind.Started);
        await round.Write(MockRole.Candidate, MockDocument.Notes, "In time");
        await round.Clock(MockEventKind.Ended);
        database.Clock.Advance(TimeSpan.FromHours(1));
        await round.Write(MockRole.Candidate, MockDocument.Notes, "Afterthought");

        var export = JsonSerializer.Serialize((await Rows(round.Candidate))["notes of mock interviews"]);

        Assert.Contains("\"LateText\":\"Afterthought\"", export, StringComparison.Ordinal);
    }

    [Fact]
    public async Task An_operator_finds_a_candidate_s_team_by_the_whole_address()
    {
        var team = await TalksToTeam(await database.Visitors.Create(Learner.Cancel));
        var users = database.Services.GetRequiredService<UserDirectory>();

        var records = await users.ListCandidates("NAME@example.org", Learner.Cancel);

        var record = Assert.Single(records, record => record.Owners.Single().Id == team.Owner);
        Assert.True(record is { Team: "Payments", Assessment: "Senior engineer", Number: 1 });
        Assert.Empty(await users.ListCandidates("ame@example.org", Learner.Cancel));
    }

    /// <summary>A learner with a row in every table.</summary>
    private async Task<Learner> WithEverything()
    {
        var owner = await Learner.StartPractice(database);
        await owner.Answers(0, "1");
        await database.Settings.Save(owner.User, LearnerSettings.Default, Learner.Cancel);
        await database.Kept.SaveNote(owner.User, "question/a/b", "A note", Learner.Cancel);
        await database.Drafts.Write(owner.User, "note", new("Half a note", 0), Learner.Cancel);
        var own = database.Own.NewIds().First();
        await database.Own.Add(
            owner.User,
            [database.Own.Parse(own, $"{own}: ![A ring](/pictures/own/ring.png)").Question!],
            new Dictionary<string, ReadOnlyMemory<byte>>(StringComparer.Ordinal) { ["ring.png"] = new byte[1] },
            Learner.Cancel);
        await database.Plans.Follow(
            owner.User, "one-week", new StudyDates(new(2026, 3, 1), Weekdays.All), null, "UTC", Learner.Cancel);
        var mock = await database.Mocks.Create(
            owner.User, "url-shortener", InterviewLevel.Senior, 45, partner: null, Learner.Cancel);
        await database.Mocks.Add(
            owner.User, mock, _ => [new NewMockEvent(MockRole.Interviewer, MockEventKind.Started)], Learner.Cancel);
        await database.MockDocuments.Write(
            owner.User, mock, MockDocument.Notes, "Written over", basedOn: null, Learner.Cancel);
        await database.MockDocuments.Write(
            owner.User, mock, MockDocument.Notes, "A note", basedOn: null, Learner.Cancel);
        await TalksToTeam(owner.User);
        await database.Register(owner.User);
        await database.SignIn(owner.User);
        await database.Emails.Add(new("name@example.org", "Hi", "Hi"), owner.User, TimeSpan.Zero, Learner.Cancel);
        await HasTeamWithNews(owner.User);
        await InterviewPartners(owner.User);
        await database.Change(owner.User, async (accounts, account) =>
        {
            await accounts.ResetAuthenticatorKeyAsync(account);
            await accounts.AddLoginAsync(account, new UserLoginInfo("GitHub", owner.User.ToString(), "GitHub"));
            return await accounts.AddOrUpdatePasskeyAsync(account, new UserPasskeyInfo(
                owner.User.ToByteArray(), [1], database.Clock.Now, 0, ["internal"], true, true, true, [2], [3])
            {
                Name = "A phone",
            });
        });
        return owner;
    }

    private async Task InterviewPartners(Guid interviewer)
    {
        var round = await Round.Between(database, await database.Visitors.Create(Learner.Cancel), interviewer);
        await round.Write(MockRole.Interviewer, MockDocument.Private, "A note");
        await using var node = await Club.Node(database, PartnerScope.Everyone);
        var matches = new QuickMatch(node);
        var match = await matches.PlayRound(interviewer, await matches.Account());
        await node.GetRequiredService<MatchFeedback>()
            .Send(interviewer, match, new(default, ["Scope", "API"], "Estimates", "caching", ""), Learner.Cancel);
    }

    /// <summary>Holds a mock interview that a hiring team adds to a report.</summary>
    private async Task<Team> TalksToTeam(Guid learner)
    {
        var team = await Team.Create(database);
        var asked = database.Bank.Put(SelfGraded.Ask($"{team.Id:n}/a"));
        var assessment = await team.Assesses(await team.Publishes(new FixedPart(asked.Id)));
        var key = (await team.Invites(assessment)).Key;
        var candidate = (await database.Seats.Start(key, learner, Learner.Cancel))!.Value;
        var round = await Round.Between(database, learner, team.Reviewer);
        await round.Clock(MockEventKind.Started, MockEventKind.Ended);
        Assert.Equal(TeamOutcome.Succeeded, await database.CandidateInterviews.Attach(
            team.Reviewer, team.Id, candidate, round.Id, Learner.Cancel));
        return team;
    }

    private async Task HasTeamWithNews(Guid learner)
    {
        var team = (await database.Organizations.Create(learner, "A team", Learner.Cancel)).Value;
        await using var db = database.Context();
        db.Notices.Add(new()
        {
            OrganizationId = team,
            UserId = learner,
            Id = Guid.NewGuid(),
            Kind = NoticeKinds.ApprovalDue,
            Subject = Guid.NewGuid(),
            DueAt = database.Clock.Now,
        });
        await db.SaveChangesAsync(Learner.Cancel);
    }

    private async Task<Dictionary<string, List<object>>> Rows(Guid learner)
    {
        var tables = new Dictionary<string, List<object>>(StringComparer.Ordinal);
        foreach (var (title, rows) in database.Data.Export(learner))
        {
            tables[title] = await rows.ToListAsync(Learner.Cancel);
        }

        return tables;
    }
}

public sealed class LearnerDataOnSqlite(SqliteDatabase database)
    : LearnerDataTests(database), IClassFixture<SqliteDatabase>;

public sealed class LearnerDataOnPostgreSql(PostgreSqlDatabase database)
    : LearnerDataTests(database), IClassFixture<PostgreSqlDatabase>;
