using System.Text;
using Interview.Data.Crash;
using Interview.Data.Emails;
using Interview.Data.Hiring.Api;
using Interview.Data.Hiring.Assessing;
using Interview.Data.Hiring.Sets;
using Interview.Data.Tests.Databases;
using Interview.Data.Tests.Hiring;
using Interview.Data.Tests.Shortcuts;
using Microsoft.EntityFrameworkCore;
using Microsoft.Extensions.DependencyInjection;

namespace Interview.Data.Tests.Emails;

/// <summary>Each test leaves the queue empty.</summary>
public abstract class EmailQueueTests(Database database)
{
    private static readonly Email Reset = new("name@example.org", "Your password", "https://example.org/secret");

    private EmailQueue Queue => database.Emails;

    private static CancellationToken Cancel => Learner.Cancel;

    [Fact]
    public async Task One_of_many_nodes_takes_an_email_and_another_gets_it_after_a_crash()
    {
        await using var node = await database.Start();
        var other = node.GetRequiredService<EmailQueue>();
        await Queue.Add(Reset, account: null, TimeSpan.FromHours(3), Cancel);

        var taken =
            await Task.WhenAll(Enumerable.Range(0, 8).Select(value => (value < 4 ? Queue : other).Take(Cancel)));
        database.Clock.Advance(EmailQueue.Lease);
        var again = await other.Take(Cancel);
        Assert.NotNull(again);
        await other.RecordOutcome(again, EmailState.Sent, Cancel);

        Assert.Equal(Assert.Single(taken.OfType<DueEmail>()), again);
        Assert.Equal(Reset, again.Content);
        Assert.Empty(await Stored());
    }

    [Fact]
    public async Task A_delayed_invitation_is_tried_for_four_days_and_then_the_team_learns_of_it()
    {
        var (team, assessment, _) = await Invited();
        var (start, minutes) = (database.Clock.Now, new List<double>());

        DueEmail? due;
        while ((due = await Queue.Take(Cancel)) is { Content: not null })
        {
            await Queue.RecordOutcome(due, EmailState.Delayed, Cancel);
            await using var db = database.Context();
            var wait = (await db.Emails.SingleAsync(Cancel)).DueAt - database.Clock.Now;
            minutes.Add(wait.TotalMinutes);
            database.Clock.Advance(minutes.Count < 5 ? wait : TimeSpan.FromDays(1));
        }

        Assert.Equal([1, 5, 15, 30, 30, 30, 30, 30], minutes);
        Assert.Equal(4, (database.Clock.Now - start).Days);
        await Queue.RecordOutcome(due!, EmailState.GivenUp, Cancel);
        var candidates = await database.Candidates.ListForAssessment(team.Curator, team.Id, assessment, Cancel);
        Assert.Equal(EmailState.GivenUp, Assert.Single(candidates!).EmailState);
        Assert.Empty(await Stored());
    }

    [Fact]
    public async Task A_password_link_waits_encrypted_goes_before_invitations_and_is_deleted_with_its_account()
    {
        var (team, _, link) = await Invited();
        var account = await TestTeam.Account(database);
        database.Clock.Advance(TimeSpan.FromSeconds(1));
        await Queue.Add(Reset, account, TimeSpan.FromHours(3), Cancel);
        await Queue.SimulateAdd(Cancel);

        Assert.Equal(Reset, (await Queue.Take(Cancel))!.Content);
        var stored = string.Concat(await Stored());
        Assert.DoesNotContain("example.org", stored, StringComparison.Ordinal);
        Assert.DoesNotContain(link.Key, stored, StringComparison.Ordinal);

        await database.Data.Delete(account, Cancel);
        Assert.Single(await Stored());
        await database.CandidateData.Delete(team.Curator, team.Id, link.Candidate, Cancel);
        Assert.Empty(await Stored());
    }

    [Theory]
    [InlineData("is withdrawn")]
    [InlineData("gets a new link")]
    [InlineData("deletes their data")]
    public async Task An_invitation_stops_waiting_when_the_candidate(string end)
    {
        var (team, _, link) = await Invited();
        Assert.Single(await Stored());

        await (end switch
        {
            "is withdrawn" => database.Candidates.Withdraw(team.Curator, team.Id, link.Candidate, Cancel),
            "gets a new link" => database.Candidates.Renew(team.Curator, team.Id, link.Candidate, Cancel),
            _ => database.Data.Delete((await Attempt.Start(database, link.Key)).Browser, Cancel),
        });

        Assert.Empty(await Stored());
    }

    [Fact]
    public async Task Over_the_limit_people_are_invited_without_an_email_and_the_team_learns_of_it()
    {
        var (team, assessment) = await Assessment();
        Assert.True(await team.Emails(InvitationEmails.PerDay));

        var answer = await Invite(team, assessment);

        var candidates = await database.Candidates.ListForAssessment(team.Curator, team.Id, assessment, Cancel);
        Assert.Equal((EmailState.OverLimit, EmailState.OverLimit), (answer!.Emails, candidates!.Single().EmailState));
        Assert.Empty(await Stored());
    }

    [Fact]
    public async Task Of_many_who_invite_a_person_at_the_same_moment_one_does_until_it_is_withdrawn()
    {
        var (team, assessment) = await Assessment();

        var answers = await Task.WhenAll(Enumerable.Range(0, 6).Select(_ => Invite(team, assessment)));

        var link = Assert.Single(answers, answer => answer!.Known.Count == 0)!.Links!.Single();
        Assert.Single(await Stored());
        await database.Candidates.Withdraw(team.Curator, team.Id, link.Candidate, Cancel);
        var again = Assert.Single((await Invite(team, assessment))!.Links!);
        await database.Candidates.Withdraw(team.Curator, team.Id, again.Candidate, Cancel);
    }

    private async Task<(TestTeam Team, Guid Assessment)> Assessment()
    {
        var team = await TestTeam.Create(database);
        var question = database.Bank.Put(SelfGraded.Ask($"{team.Id:n}/a")).Id;
        return (team, await team.Assesses(await team.Publishes(new FixedPart(question))));
    }

    private async Task<(TestTeam Team, Guid Assessment, CandidateLink Link)> Invited()
    {
        var (team, assessment) = await Assessment();
        return (team, assessment, (await Invite(team, assessment))!.Links!.Single());
    }

    private async Task<InvitationAnswer?> Invite(TestTeam team, Guid assessment) => (await database.Repeatable.Invite(
        team.Curator,
        team.Id,
        assessment,
        new InvitationRequest([new NewCandidate("Some Name", "name@example.org")])
        {
            WantsEmails = true,
            CanEmail = true,
        },
        Cancel)).Succeeded();

    private async Task<List<string>> Stored()
    {
        await using var db = database.Context();
        return (await db.Emails.ToListAsync(Cancel)).ConvertAll(row => Encoding.Latin1.GetString(row.Locked));
    }
}

public sealed class EmailQueueOnSqlite(SqliteDatabase database)
    : EmailQueueTests(database), IClassFixture<SqliteDatabase>;

public sealed class EmailQueueOnPostgreSql(PostgreSqlDatabase database)
    : EmailQueueTests(database), IClassFixture<PostgreSqlDatabase>;
