using Interview.Data.Crash;
using Interview.Data.Emails;
using Interview.Data.Hiring;
using Interview.Data.Hiring.Api;
using Interview.Data.Hiring.Assessing;
using Interview.Data.Hiring.Messages;
using Interview.Data.Hiring.Reports;
using Interview.Data.Hiring.Sets;
using Interview.Data.Tests.Databases;
using Interview.Data.Tests.Shortcuts;
using Microsoft.Extensions.DependencyInjection;

namespace Interview.Data.Tests.Hiring.Messages;

/// <summary>What candidates get: the invitation, the reminder, and the decision.</summary>
public abstract partial class CandidateMessageTests(Database database)
{
    private static CancellationToken Cancel => Learner.Cancel;

    private DecisionMessages Messages => database.Services.GetRequiredService<DecisionMessages>();

    [Fact]
    public async Task The_first_invitation_makes_one_set_and_one_assessment_however_often_it_is_sent()
    {
        var team = await TestTeam.Create(database);
        var first = First(team);
        var inviting = Inviting("ann") with { Name = "once", AreColleagues = true };

        var answers = await Task.WhenAll(Enumerable.Range(0, 3).Select(_ =>
            database.Repeatable.InviteFirst(team.Curator, team.Id, first, inviting, Cancel)));

        var assessment = Assert.Single((await database.Assessments.ListForTeam(team.Owner, team.Id, Cancel))!).Id;
        Assert.All(answers, answer => Assert.Equal(assessment, answer.Succeeded().Assessment));
        Assert.Equal(1, Assert.Single((await database.Sets.ListForTeam(team.Owner, team.Id, Cancel))!).Version);
        Assert.True((await database.Candidates.ListForAssessment(team.Owner, team.Id, assessment, Cancel))!
            .Single().IsColleague);
        Assert.Equal(answers[0].Succeeded().Links![0].Key, Assert.Single(await database.Delivers()).Text);
    }

    [Theory]
    [InlineData("a link in the email", typeof(TeamRefusal.InvalidTerms))]
    [InlineData("a question that is gone", typeof(TeamRefusal.SetHasErrors))]
    [InlineData("a team that approves its sets", typeof(TeamRefusal.ApprovalRequired))]
    public async Task A_first_invitation_that_is_refused_leaves_nothing(string reason, Type expected)
    {
        var team = await TestTeam.Create(database);
        await database.TeamStore.RequireApproval(
            team.Owner, team.Id, reason == "a team that approves its sets", Cancel);
        var good = First(team);
        var first = reason switch
        {
            "a link in the email" => good with { Terms = good.Terms with { EmailText = "See https://example.org" } },
            "a question that is gone" => good with { Set = TestTeam.Draft(new FixedPart("gone/away")) },
            _ => good,
        };

        Assert.IsType(
            expected,
            (await database.Repeatable.InviteFirst(team.Curator, team.Id, first, Inviting("ann"), Cancel)).Refusal);

        Assert.Empty((await database.Sets.ListForTeam(team.Owner, team.Id, Cancel))!);
    }

    [Fact]
    public async Task Only_those_who_have_not_started_get_one_reminder_with_their_link()
    {
        var (team, assessment, links) = await Invited("ann", "ben", "cleo");
        await Attempt.Start(database, links[1].Key);
        await database.Candidates.Withdraw(team.Curator, team.Id, links[2].Candidate, Cancel);
        database.Clock.Advance(TimeSpan.FromDays(5) - TimeSpan.FromMinutes(1));
        await database.Repeatable.Invite(team.Curator, team.Id, assessment, Inviting("late"), Cancel);
        await database.Delivers();
        Assert.Empty(await Reminders(team));

        database.Clock.Advance(TimeSpan.FromMinutes(1));
        var reminders = await Reminders(team);
        database.Clock.Advance(TimeSpan.FromDays(1));

        Assert.Equal([("ann@example.org", links[0].Key)], reminders.Select(email => (email.Address, email.Text)));
        Assert.Empty(await Reminders(team));
    }

    [Theory]
    [InlineData(0, 30)]
    [InlineData(8, 38)]
    [InlineData(15, 45)]
    [InlineData(30, null)]
    [InlineData(-5, null)]
    public async Task A_candidate_takes_extra_time_within_the_limit_and_it_is_logged(int extra, int? minutes)
    {
        var (team, _, links) = await Invited("ann");
        var browser = await database.Visitors.Create(Cancel);

        var started = await database.Seats.Start(links[0].Key, browser, extra, Cancel);
        database.Clock.Advance(TimeSpan.FromMinutes((minutes ?? 1) - 1));

        var offer = (await database.Links.Open(links[0].Key, browser, Cancel))!;
        Assert.Equal(minutes, started is Guid ? offer.Minutes : null);
        Assert.Equal(minutes is null ? AttemptState.Ready : AttemptState.Here, offer.State);
        await using var db = database.Context();
        Assert.Equal(
            minutes > 30 ? [$"{extra}"] : [],
            db.AuditEntries.Where(row => row.TeamId == team.Id && row.Action == TeamAction.ChoseExtraTime)
                .Select(row => row.Detail).ToList());
    }

    [Fact]
    public async Task A_decision_reaches_its_candidate_once_and_only_when_the_team_sends_it()
    {
        var (team, assessment, links) = await Invited("ann", "ben");
        await Decide(team, links[0], Decision.Decline);
        await Decide(team, links[1], Decision.Advance);
        Assert.Null((await database.Links.Open(links[0].Key, null, Cancel))!.Decision);
        var letter = new DecisionMailing(Decision.Decline, "Thank you.", [.. links.Select(link => link.Candidate)])
        {
            CanEmail = true,
        };

        var sent = await Task.WhenAll(Enumerable.Range(0, 2).Select(_ =>
            Messages.Send(team.Curator, team.Id, letter, Cancel)));

        Assert.Equal([0, 1], sent.Select(result => result.Succeeded()).Order());
        Assert.Equal(links[0].Key, Assert.Single(await database.Delivers(EmailState.Refused)).Text);
        Assert.Equal("Thank you.", (await database.Links.Open(links[0].Key, null, Cancel))!.Decision!.Message);
        Assert.Null((await database.Links.Open(links[1].Key, null, Cancel))!.Decision);
        var ann = (await Messages.ListRecipients(team.Curator, team.Id, [links[0].Candidate], Cancel))![0];
        Assert.Equal((EmailState.Refused, null), (ann.Status.Sent!.Email, ann.To.Key));

        // The email was refused, so Ann is still to be told. The table lists only those who started, as does home.
        Assert.True(ann.Status.IsWaiting);
        Assert.Equal(0, await Messages.CountUntold(team.Curator, team.Id, Cancel));
        var invited = (await database.Candidates.ListForAssessment(team.Curator, team.Id, assessment, Cancel))!;
        Assert.Equal(EmailState.Sent, invited[0].EmailState);
    }

    [Fact]
    public async Task A_sample_goes_to_no_address_but_the_members_own()
    {
        var team = await TestTeam.Create(database);
        await team.ConfirmsAddresses();
        var copies = database.Services.GetRequiredService<InvitationCopies>();
        var own = new Email($"{team.Curator:n}@example.org", "Test", "Hi");

        Assert.IsType<TeamRefusal.UnconfirmedEmail>(
            (await copies.SendSample(team.Curator, team.Id, own with { Address = "ann@example.org" }, Cancel)).Refusal);
        (await copies.SendSample(team.Curator, team.Id, own, Cancel)).Succeeded();

        Assert.Equal([own], await database.Delivers());
    }

    private static InvitationRequest Inviting(params string[] names) =>
        new([.. names.Select(name => new NewCandidate(name, $"{name}@example.org"))])
        {
            WantsEmails = true,
            CanEmail = true,
        };

    private FirstAssessment First(TestTeam team) => new(
        TestTeam.Draft(new FixedPart(database.Bank.Put(SelfGraded.Ask("first/a")).Id)),
        TestTeam.Terms(database) with { Reminds = true, ExtraPercentMost = 50, Welcome = $"{team.Id}" });

    private async Task<(TestTeam Team, Guid Assessment, IReadOnlyList<CandidateLink> Links)> Invited(
        params string[] names)
    {
        var team = await TestTeam.Create(database);
        var answer = (await database.Repeatable.InviteFirst(
            team.Curator, team.Id, First(team), Inviting(names), Cancel)).Succeeded();
        await database.Delivers();
        return (team, answer!.Assessment, answer.Links!);
    }

    /// <summary>Returns the reminders that two nodes send to a team's candidates.</summary>
    private async Task<List<Email>> Reminders(TestTeam team)
    {
        var reminders = database.Services.GetRequiredService<CandidateReminders>();
        await Task.WhenAll(reminders.EnqueueDue(Cancel), reminders.EnqueueDue(Cancel));
        return
        [
            .. from reminder in await database.Delivers<ReminderEmail>()
               where reminder.To.Terms.Welcome == $"{team.Id}"
               select reminder.Summarize(),
        ];
    }

    private Task<Result<Done>> Decide(TestTeam team, CandidateLink link, Decision decision) => database.Services
        .GetRequiredService<CandidateDecisions>()
        .Decide(team.Curator, team.Id, link.Candidate, decision, "For the team only", Cancel);
}

public sealed class CandidateMessagesOnSqlite(SqliteDatabase database)
    : CandidateMessageTests(database), IClassFixture<SqliteDatabase>;

public sealed class CandidateMessagesOnPostgreSql(PostgreSqlDatabase database)
    : CandidateMessageTests(database), IClassFixture<PostgreSqlDatabase>;
