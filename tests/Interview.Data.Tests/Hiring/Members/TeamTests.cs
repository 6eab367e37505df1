using Interview.Data.Crash;
using Interview.Data.Hiring;
using Interview.Data.Hiring.Assessing;
using Interview.Data.Hiring.Members;
using Interview.Data.Hiring.Sets;
using Interview.Data.Sessions;
using Interview.Data.Tests.Databases;
using Interview.Data.Tests.Shortcuts;
using Interview.Questions;
using Microsoft.Extensions.DependencyInjection;

namespace Interview.Data.Tests.Hiring.Members;

public abstract class TeamTests(Database database)
{
    private TeamStore TeamStore => database.TeamStore;

    [Fact]
    public async Task Whoever_creates_a_team_owns_it()
    {
        var user = await TestTeam.Account(database);

        var id = await TeamStore.Create(user, " Payments ", Learner.Cancel);

        Assert.Equal([new Membership(id.Succeeded(), "Payments", TeamRole.Owner)],
            await TeamStore.ListForUser(user, Learner.Cancel));
        var found = await TeamStore.Find(user, id.Succeeded(), Learner.Cancel);
        Assert.Equal((user, TeamRole.Owner), (found!.Members.Single().Id, found.Members.Single().Role));
    }

    [Fact]
    public async Task It_takes_an_account_and_a_name()
    {
        var visitor = await database.Visitors.Create(Learner.Cancel);
        var user = await TestTeam.Account(database);

        Assert.IsType<Refusal.NotFound>((await TeamStore.Create(visitor, "Payments", Learner.Cancel)).Refusal);
        Assert.IsType<TeamRefusal.InvalidTeamName>((await TeamStore.Create(user, " ", Learner.Cancel)).Refusal);
        Assert.IsType<TeamRefusal.InvalidTeamName>(
            (await TeamStore.Create(
                user, new string('x', TeamStore.MaxNameLength + 1), Learner.Cancel)).Refusal);
    }

    [Fact]
    public async Task An_account_creates_only_so_many_teams_also_at_the_same_moment()
    {
        var user = await TestTeam.Account(database);

        var created = await Task.WhenAll(Enumerable.Range(0, TeamStore.MaxOwned + 3)
            .Select(_ => TeamStore.Create(user, "Payments", Learner.Cancel)));

        Assert.Equal(TeamStore.MaxOwned, created.Count(result => result is Guid));
        Assert.Equal(3, created.Count(result => result is TeamRefusal.TooManyTeams));
    }

    [Theory]
    [InlineData("Payments\n\nYour account is locked.")]
    [InlineData("Payments\u2028Your account is locked.")]
    [InlineData("Open https://example.org/login")]
    public async Task What_emails_repeat_is_one_line_without_a_link(string text)
    {
        var team = await TestTeam.Create(database);
        var set = await team.Publishes(new FixedPart(database.Bank.Put(SelfGraded.Ask($"{team.Id:n}/a")).Id));
        var terms = TestTeam.Terms(database) with { Title = text };

        Assert.IsType<TeamRefusal.InvalidTeamName>(
            (await TeamStore.Create(team.Owner, text, Learner.Cancel)).Refusal);
        Assert.IsType<TeamRefusal.InvalidTeamName>(
            (await TeamStore.Rename(team.Owner, team.Id, text, Learner.Cancel)).Refusal);
        Assert.IsType<TeamRefusal.InvalidTerms>(
            (await database.Assessments.Create(team.Owner, team.Id, set, 1, terms, Learner.Cancel)).Refusal);
        Assert.IsType<TeamRefusal.InvalidPerson>(
            (await database.Repeatable.InviteAll(
                team.Owner, team.Id, await team.Assesses(
                    set), [new NewCandidate(text, "a@example.org")], Learner.Cancel)).Refusal);
    }

    [Fact]
    public async Task An_invitation_that_ended_with_its_makers_role_does_not_come_back_with_it()
    {
        var team = await TestTeam.Create(database);
        (await Makes(TeamRole.Owner)).Succeeded();
        var key = (await TeamStore.Invite(team.Curator, team.Id, TeamRole.Owner, Learner.Cancel))!;

        (await Makes(TeamRole.Curator)).Succeeded();
        (await Makes(TeamRole.Owner)).Succeeded();

        Assert.Null(await TeamStore.FindOffer(key, Learner.Cancel));

        Task<Result<Done>> Makes(TeamRole role) =>
            TeamStore.ChangeRole(team.Owner, team.Id, team.Curator, role, Learner.Cancel);
    }

    [Fact]
    public async Task Who_leaves_loses_the_answers_of_this_teams_trial_runs_and_no_others()
    {
        var team = await TestTeam.Create(database);
        var (ours, other) = (await Tries(team), await Tries(await team.Again()));

        (await TeamStore.Remove(team.Curator, team.Id, team.Curator, Learner.Cancel)).Succeeded();

        Assert.Null(await database.Sessions.Find(team.Curator, ours, Learner.Cancel));
        Assert.NotNull(await database.Sessions.Find(team.Curator, other, Learner.Cancel));

        async Task<Guid> Tries(TestTeam one)
        {
            var set = await one.Publishes(new FixedPart(database.Bank.Put(SelfGraded.Ask($"{one.Id:n}/a")).Id));
            var sections = (await database.Sets.Draw(one.Curator, one.Id, set, Learner.Cancel))!;
            var quiz = new Quiz(
                TrialRuns.GetQuizSlug(one.Id, set),
                "Senior",
                new RichText("", ""),
                TimeSpan.FromHours(1),
                [.. sections]);
            var run = await database.Sessions.Start(one.Curator, quiz, QuizMode.Exam, false, Learner.Cancel);
            var answer = new Submission(one.Curator, run, 0, 1, "1", Confidence: null);
            (await database.Sessions.Answer(answer, Learner.Cancel)).Succeeded();
            return run;
        }
    }

    [Fact]
    public async Task Leftovers_include_webhooks_and_rules_and_come_up_again_when_their_keeper_goes()
    {
        var team = await TestTeam.Create(database);
        var leftovers = database.Services.GetRequiredService<OrphanedGrants>();
        await TeamThings.Create(team);
        await TeamStore.ChangeRole(team.Owner, team.Id, team.Curator, TeamRole.Owner, Learner.Cancel);
        await TeamStore.ChangeRole(team.Owner, team.Id, team.Reviewer, TeamRole.Owner, Learner.Cancel);
        await TeamStore.Remove(team.Curator, team.Id, team.Owner, Learner.Cancel);
        (await leftovers.Keep(team.Reviewer, team.Id, team.Owner, Learner.Cancel)).Succeeded();
        Assert.Empty(await Kinds());

        await TeamStore.Remove(team.Curator, team.Id, team.Reviewer, Learner.Cancel);

        Assert.Equal([GrantKind.Key, GrantKind.Webhook, GrantKind.JoinRule], await Kinds());
        (await leftovers.Withdraw(team.Curator, team.Id, team.Owner, Learner.Cancel)).Succeeded();
        Assert.Empty((await database.Webhooks.ListForTeam(team.Curator, team.Id, Learner.Cancel))!);
        Assert.Empty((await database.JoinRules.ListForTeam(team.Curator, team.Id, Learner.Cancel))!);

        async Task<IEnumerable<GrantKind>> Kinds() => (await leftovers.ListForTeam(
            team.Curator, team.Id, Learner.Cancel))!
            .Where(leftover => leftover.Maker.Id == team.Owner).Select(leftover => leftover.Kind);
    }

    [Fact]
    public async Task An_invitation_makes_one_account_a_member()
    {
        var team = await TestTeam.Create(database);
        var key = (await TeamStore.Invite(team.Owner, team.Id, TeamRole.Reviewer, Learner.Cancel))!;
        var (first, second) = (await TestTeam.Account(database), await TestTeam.Account(database));

        Assert.Equal(
            new MemberOffer("Payments", TeamRole.Reviewer), await TeamStore.FindOffer(key, Learner.Cancel));
        Assert.Null(await TeamStore.Join(await database.Visitors.Create(Learner.Cancel), key, Learner.Cancel));
        Assert.Equal(team.Id, await TeamStore.Join(first, key, Learner.Cancel));
        Assert.Null(await TeamStore.Join(second, key, Learner.Cancel));
        Assert.Null(await TeamStore.FindOffer(key, Learner.Cancel));
        Assert.Equal(TeamRole.Reviewer, (await TeamStore.Find(first, team.Id, Learner.Cancel))!.Role);
    }

    [Fact]
    public async Task An_invitation_ends_when_it_is_withdrawn_or_a_week_old()
    {
        var team = await TestTeam.Create(database);
        var withdrawn = (await TeamStore.Invite(team.Owner, team.Id, TeamRole.Viewer, Learner.Cancel))!;
        var invitation = Assert.Single((await TeamStore.ListInvitations(team.Owner, team.Id, Learner.Cancel))!);
        (await TeamStore.Withdraw(team.Owner, team.Id, invitation.Id, Learner.Cancel)).Succeeded();
        var old = (await TeamStore.Invite(team.Owner, team.Id, TeamRole.Viewer, Learner.Cancel))!;
        database.Clock.Advance(TimeSpan.FromDays(7));
        var user = await TestTeam.Account(database);

        Assert.Null(await TeamStore.Join(user, withdrawn, Learner.Cancel));
        Assert.Null(await TeamStore.Join(user, old, Learner.Cancel));
        Assert.Empty((await TeamStore.ListInvitations(team.Owner, team.Id, Learner.Cancel))!);
    }

    [Fact]
    public async Task No_key_is_stored()
    {
        var team = await TestTeam.Create(database);
        var key = (await TeamStore.Invite(team.Owner, team.Id, TeamRole.Viewer, Learner.Cancel))!;

        await using var db = database.Context();
        Assert.All(db.MemberInvitations.ToList(), row => Assert.NotEqual(key, row.KeyHash));
        Assert.True(key.Length >= 43);
    }

    [Fact]
    public async Task The_last_owner_stays_an_owner()
    {
        var team = await TestTeam.Create(database);

        Assert.IsType<TeamRefusal.LastOwner>(
            (await TeamStore.Remove(team.Owner, team.Id, team.Owner, Learner.Cancel)).Refusal);
        Assert.IsType<TeamRefusal.LastOwner>((await TeamStore.ChangeRole(
            team.Owner, team.Id, team.Owner, TeamRole.Viewer, Learner.Cancel)).Refusal);

        (await TeamStore.ChangeRole(team.Owner, team.Id, team.Viewer, TeamRole.Owner, Learner.Cancel)).Succeeded();
        (await TeamStore.Remove(team.Owner, team.Id, team.Owner, Learner.Cancel)).Succeeded();
        Assert.Null(await TeamStore.Find(team.Owner, team.Id, Learner.Cancel));
    }

    [Fact]
    public async Task Two_owners_who_leave_at_the_same_moment_leave_one()
    {
        var team = await TestTeam.Create(database);
        await TeamStore.ChangeRole(team.Owner, team.Id, team.Curator, TeamRole.Owner, Learner.Cancel);

        var left = await Task.WhenAll(
            TeamStore.Remove(team.Owner, team.Id, team.Owner, Learner.Cancel),
            TeamStore.Remove(team.Curator, team.Id, team.Curator, Learner.Cancel));

        Assert.Single(left, result => result is Done);
        Assert.Single(left, result => result is TeamRefusal.LastOwner);
    }

    [Fact]
    public async Task Anybody_can_leave_and_only_owners_remove_others()
    {
        var team = await TestTeam.Create(database);

        Assert.IsType<Refusal.NotFound>(
            (await TeamStore.Remove(team.Curator, team.Id, team.Viewer, Learner.Cancel)).Refusal);
        (await TeamStore.Remove(team.Viewer, team.Id, team.Viewer, Learner.Cancel)).Succeeded();
        (await TeamStore.Remove(team.Owner, team.Id, team.Curator, Learner.Cancel)).Succeeded();
    }

    [Fact]
    public async Task An_owner_who_deletes_their_account_leaves_the_team_to_the_member_with_the_most_rights()
    {
        var team = await TestTeam.Create(database);

        await database.Data.Delete(team.Owner, Learner.Cancel);

        var found = (await TeamStore.Find(team.Curator, team.Id, Learner.Cancel))!;
        Assert.Equal(TeamRole.Owner, found.Role);
        Assert.Equal(3, found.Members.Length);
    }

    [Fact]
    public async Task The_log_says_who_did_what_page_by_page_and_forgets_a_deleted_account()
    {
        var team = await TestTeam.Create(database);
        await TeamStore.ChangeRole(team.Owner, team.Id, team.Curator, TeamRole.Owner, Learner.Cancel);
        database.Clock.Advance(TimeSpan.FromMinutes(1));
        await TeamStore.Rename(team.Owner, team.Id, "Billing", Learner.Cancel);
        database.Clock.Advance(TimeSpan.FromMinutes(1));
        await TeamStore.Remove(team.Curator, team.Id, team.Viewer, Learner.Cancel);

        var first = (await database.Audit.ListPage(team.Curator, team.Id, 1, 1, Learner.Cancel))!.Single();
        var second = (await database.Audit.ListPage(team.Curator, team.Id, 2, 1, Learner.Cancel))!.Single();
        await database.Data.Delete(team.Owner, Learner.Cancel);
        var later = (await database.Audit.ListPage(team.Curator, team.Id, 2, 1, Learner.Cancel))!.Single();

        Assert.Equal((TeamAction.RemovedMember, team.Viewer), (first.Action, first.Subject));
        Assert.Equal((TeamAction.RenamedOrganization, "Billing"), (second.Action, second.Detail));
        Assert.Equal($"{team.Owner:n}@example.org", second.By);
        Assert.Null(later.By);
    }
}

public sealed class TeamsOnSqlite(SqliteDatabase database)
    : TeamTests(database), IClassFixture<SqliteDatabase>;

public sealed class TeamsOnPostgreSql(PostgreSqlDatabase database)
    : TeamTests(database), IClassFixture<PostgreSqlDatabase>;
