using Interview.Data.Hiring;
using Interview.Data.Hiring.Members;
using Interview.Data.Tests.Accounts;
using Interview.Data.Tests.Databases;
using Interview.Data.Tests.Shortcuts;

namespace Interview.Data.Tests.Hiring.Members;

public abstract class JoinRuleTests(Database database)
{
    private JoinRules Rules => database.JoinRules;

    [Fact]
    public async Task Whoever_signs_in_with_an_address_of_the_company_joins_once_with_the_role_of_the_rule()
    {
        var (team, company) = await TeamWithRule(TeamRole.Reviewer);
        var user = await TestTeam.Account(database);

        Assert.Equal(1, await TestTeam.SignsIn(database, user, $"user@{company.Domain.ToUpperInvariant()}"));
        Assert.Equal(0, await TestTeam.SignsIn(database, user, $"user@{company.Domain}"));

        Assert.Equal(
            [new Membership(team.Id, "Payments", TeamRole.Reviewer)],
            await database.TeamStore.ListForUser(user, Learner.Cancel));
        var entry = (await database.Audit.ListPage(team.Owner, team.Id, 1, 100, Learner.Cancel))!
            .Single(entry => entry.Action == TeamAction.Joined && entry.Subject == user);
        Assert.Equal(company.Domain, entry.Detail);
    }

    [Fact]
    public async Task Another_domain_another_provider_and_an_address_that_nobody_verified_join_nothing()
    {
        var (_, company) = await TeamWithRule();
        var user = await TestTeam.Account(database);

        Assert.Equal(0, await TestTeam.SignsIn(database, user, $"user@not{company.Domain}"));
        Assert.Equal(0, await TestTeam.SignsIn(database, user, $"user@mail.{company.Domain}"));
        Assert.Equal(0, await TestTeam.SignsIn(database, user, $"user@{company.Domain}.org"));
        Assert.Equal(0, await TestTeam.SignsIn(database, user, $"user@{company.Domain}@example.org"));
        Assert.Equal(0, await TestTeam.SignsIn(database, user, $"user@{company.Domain}", provider: "Other"));
        Assert.Equal(0, await TestTeam.SignsIn(database, user, email: null));
        Assert.Empty(await database.TeamStore.ListForUser(user, Learner.Cancel));
    }

    [Fact]
    public async Task What_a_provider_says_about_one_account_joins_no_other()
    {
        var (_, company) = await TeamWithRule();
        var (user, other) = (await TestTeam.Account(database), await TestTeam.Account(database));
        await TestTeam.SignsIn(database, user, email: null);

        var signIn = await database.SignIn(other);

        Assert.Equal(0, await Rules.Apply(
            signIn, company.Provider, $"{user:n}", $"user@{company.Domain}", Learner.Cancel));
    }

    [Fact]
    public async Task Whoever_was_removed_comes_back_by_an_invitation_only()
    {
        var (team, company) = await TeamWithRule();
        var user = await TestTeam.Account(database);
        await TestTeam.SignsIn(database, user, $"user@{company.Domain}");
        (await database.TeamStore.Remove(team.Owner, team.Id, user, Learner.Cancel)).Succeeded();

        Assert.Equal(0, await TestTeam.SignsIn(database, user, $"user@{company.Domain}"));

        var key = await database.TeamStore.Invite(team.Owner, team.Id, TeamRole.Viewer, Learner.Cancel);
        Assert.Equal(team.Id, await database.TeamStore.Join(user, key!, Learner.Cancel));
    }

    [Fact]
    public async Task A_rule_that_is_removed_joins_nobody_and_its_members_stay()
    {
        var (team, company) = await TeamWithRule();
        var (before, after) = (await TestTeam.Account(database), await TestTeam.Account(database));
        await TestTeam.SignsIn(database, before, $"before@{company.Domain}");
        var rule = Assert.Single((await Rules.ListForTeam(team.Owner, team.Id, Learner.Cancel))!);

        (await Rules.Remove(team.Owner, team.Id, rule.Id, Learner.Cancel)).Succeeded();

        Assert.Equal(0, await TestTeam.SignsIn(database, after, $"after@{company.Domain}"));
        Assert.NotNull(await database.TeamStore.Find(before, team.Id, Learner.Cancel));
    }

    [Fact]
    public async Task Nobody_sets_a_rule_for_a_company_where_they_have_not_signed_in()
    {
        var (_, company) = await TeamWithRule();
        var other = await TestTeam.Create(database);
        await TestTeam.SignsIn(database, other.Owner, "owner@gmail.com");

        Assert.Empty((await Rules.ListEligibleCompanies(other.Owner, other.Id, Learner.Cancel))!);
        Assert.IsType<TeamRefusal.UnverifiedDomain>(
            (await Rules.Set(other.Owner, other.Id, company, TeamRole.Viewer, Learner.Cancel)).Refusal);
        Assert.IsType<TeamRefusal.UnverifiedDomain>((await Rules.Set(
            other.Owner, other.Id, new CompanySignIn("Company", "gmail.com"), TeamRole.Viewer, Learner.Cancel))
            .Refusal);
    }

    [Fact]
    public async Task A_rule_makes_no_owners_and_the_later_one_for_a_company_counts()
    {
        var (team, company) = await TeamWithRule();

        Assert.IsType<TeamRefusal.InvalidChoice>(
            (await Rules.Set(team.Owner, team.Id, company, TeamRole.Owner, Learner.Cancel)).Refusal);
        (await Rules.Set(team.Owner, team.Id, company, TeamRole.Curator, Learner.Cancel)).Succeeded();

        var rule = Assert.Single((await Rules.ListForTeam(team.Owner, team.Id, Learner.Cancel))!);
        Assert.Equal((company, TeamRole.Curator), (rule.Company, rule.Role));
    }

    private async Task<(TestTeam Team, CompanySignIn Company)> TeamWithRule(TeamRole role = TeamRole.Viewer)
    {
        var team = await TestTeam.Create(database);
        var company = new CompanySignIn("Company", $"{team.Id:n}.example");
        await TestTeam.SignsIn(database, team.Owner, $"owner@{company.Domain}");
        Assert.Equal([company], await Rules.ListEligibleCompanies(team.Owner, team.Id, Learner.Cancel));
        (await Rules.Set(team.Owner, team.Id, company, role, Learner.Cancel)).Succeeded();
        return (team, company);
    }
}

public sealed class JoinRulesOnSqlite(SqliteDatabase database)
    : JoinRuleTests(database), IClassFixture<SqliteDatabase>;

public sealed class JoinRulesOnPostgreSql(PostgreSqlDatabase database)
    : JoinRuleTests(database), IClassFixture<PostgreSqlDatabase>;
