using Interview.Data.Emails;
using Interview.Data.Hiring;
using Interview.Data.Hiring.Assessing;
using Interview.Data.Hiring.Messages;
using Interview.Data.Hiring.People;
using Interview.Data.Hiring.Records;
using Interview.Data.Hiring.Reports;
using Interview.Data.Tests.Shortcuts;
using Microsoft.Extensions.DependencyInjection;

namespace Interview.Data.Tests.Hiring.Messages;

/// <content>What happens when the team changes a decision, an address, a deadline, or a link afterward.</content>
public abstract partial class CandidateMessageTests
{
    private static readonly InvitationChangeOptions Confirmed = new(CanEmail: true, MayShortenDeadlines: true);

    [Theory]
    [InlineData(Decision.Advance)]
    [InlineData(Decision.Open)]
    public async Task Changing_a_decision_takes_its_copied_message_off_the_page_and_the_download(Decision changed)
    {
        var (team, _, links) = await Invited("ann");
        var browser = await database.Visitors.Create(Cancel);
        await database.Seats.Start(links[0].Key, browser, extraMinutes: 0, Cancel);
        await Decide(team, links[0], Decision.Decline);
        await Messages.Send(team.Curator, team.Id, Declining(links[0]) with { IsCopied = true }, Cancel);
        var files = database.Services.GetRequiredService<CandidateFiles>();
        Assert.NotNull((await database.Links.Open(links[0].Key, browser, Cancel))!.Decision);
        Assert.NotNull((await files.FindOwn(browser, links[0].Key, Cancel))!.Message);

        await Decide(team, links[0], changed);

        Assert.Null((await database.Links.Open(links[0].Key, browser, Cancel))!.Decision);
        Assert.Null((await files.FindOwn(browser, links[0].Key, Cancel))!.Message);
        Assert.Equal(Decision.Decline, (await FindStatus(team, links[0])).Sent!.Decision);
    }

    [Theory]
    [InlineData(EmailState.Delayed)]
    [InlineData(EmailState.Sent)]
    public async Task After_an_address_is_corrected_the_decision_waits_to_be_told_at_the_new_one(EmailState state)
    {
        var (team, _, links) = await Invited("ann");
        await Decide(team, links[0], Decision.Decline);
        await Messages.Send(team.Curator, team.Id, Declining(links[0]), Cancel);
        await database.Delivers(state);

        await CorrectEmail(team, links[0], "anne@example.org");

        database.Clock.Advance(TimeSpan.FromMinutes(1));
        Assert.Empty(await database.Delivers());
        Assert.True((await FindStatus(team, links[0])).IsWaiting);
        await Messages.Send(team.Curator, team.Id, Declining(links[0]), Cancel);
        Assert.Equal("anne@example.org", Assert.Single(await database.Delivers()).Address);
    }

    [Theory]
    [InlineData(EmailState.Delayed)]
    [InlineData(EmailState.Sent)]
    public async Task After_an_address_is_corrected_the_invitation_counts_as_undelivered(EmailState state)
    {
        var team = await TestTeam.Create(database);
        var answer = await database.Repeatable.InviteFirst(team.Curator, team.Id, First(team), Inviting("ann"), Cancel);
        await database.Delivers(state);

        await CorrectEmail(team, answer.Succeeded().Links![0], "anne@example.org");

        database.Clock.Advance(TimeSpan.FromMinutes(1));
        Assert.Empty(await database.Delivers());
        var invited = await database.Candidates.ListForAssessment(
            team.Owner, team.Id, answer.Succeeded().Assessment, Cancel);
        Assert.Equal(InvitationStatus.Undelivered, Assert.Single(invited!).Status);
    }

    [Fact]
    public async Task Correcting_only_the_capitals_of_an_address_leaves_its_email_on_its_way()
    {
        var (team, _, links) = await Invited("ann");
        await Decide(team, links[0], Decision.Decline);
        await Messages.Send(team.Curator, team.Id, Declining(links[0]), Cancel);

        await CorrectEmail(team, links[0], "Ann@example.org");

        Assert.Single(await database.Delivers());
        Assert.True((await FindStatus(team, links[0])).IsTold);
    }

    [Fact]
    public async Task An_invited_persons_deadline_is_not_shortened_without_confirmation()
    {
        var (team, assessment, links) = await Invited("ann");
        var terms = First(team).Terms;
        var soon = database.Clock.Now.AddMinutes(2);

        var closed = await database.Assessments.UpdateTerms(
            team.Curator, team.Id, assessment, terms with { ClosesAt = soon }, Cancel);
        var updated = await database.Candidates.UpdateInvitation(
            team.Curator, team.Id, links[0].Candidate, extraMinutes: null, soon, Cancel);

        Assert.Equal(terms.ClosesAt, (await database.Links.Open(links[0].Key, null, Cancel))!.Deadline);
        Assert.All([closed, updated], outcome => Assert.IsType<TeamRefusal.ShortensDeadline>(outcome.Refusal));
    }

    [Fact]
    public async Task A_confirmed_earlier_deadline_is_emailed_once_and_replaces_a_reminder_that_is_due()
    {
        var (team, assessment, links) = await Invited("ann");
        var terms = First(team).Terms with { ClosesAt = database.Clock.Now.AddDays(1) };

        var first = await database.Assessments.UpdateTerms(team.Curator, team.Id, assessment, terms, Confirmed, Cancel);
        var again = await database.Assessments.UpdateTerms(team.Curator, team.Id, assessment, terms, Confirmed, Cancel);

        Assert.True(Assert.Single(first.Succeeded()).IsEmailed);
        Assert.Empty(again.Succeeded());
        Assert.Equal([new Email("ann@example.org", "Change", $"{terms.ClosesAt:O}")], await database.Delivers());
        Assert.Empty(await Reminders(team));
        Assert.Equal(terms.ClosesAt, (await database.Links.Open(links[0].Key, null, Cancel))!.Deadline);
    }

    [Fact]
    public async Task A_test_closes_earlier_without_a_question_if_no_one_loses_time()
    {
        var (team, assessment, links) = await Invited("ann", "ben");
        await Attempt.Start(database, links[0].Key);
        await database.Candidates.Withdraw(team.Curator, team.Id, links[1].Candidate, Cancel);
        var terms = First(team).Terms with { ClosesAt = database.Clock.Now.AddMinutes(2) };

        var outcome = await database.Assessments.UpdateTerms(team.Curator, team.Id, assessment, terms, Cancel);

        outcome.Succeeded();
    }

    [Fact]
    public async Task Creating_a_public_link_again_leaves_the_first_one_working()
    {
        var (team, assessment, _) = await Invited("ann");
        var first = await database.Assessments.CreatePublicLink(team.Curator, team.Id, assessment, 5, Cancel);

        var second = await database.Assessments.CreatePublicLink(team.Curator, team.Id, assessment, 5, Cancel);

        Assert.IsType<TeamRefusal.PublicLinkExists>(second.Refusal);
        Assert.NotNull(await database.Links.Open(first.Succeeded(), null, Cancel));
    }

    [Fact]
    public async Task Replacing_a_public_link_turns_the_first_one_off()
    {
        var (team, assessment, _) = await Invited("ann");
        var first = await database.Assessments.CreatePublicLink(team.Curator, team.Id, assessment, 5, Cancel);

        var second = await database.Assessments.ReplacePublicLink(team.Curator, team.Id, assessment, 5, Cancel);

        Assert.Null(await database.Links.Open(first.Succeeded(), null, Cancel));
        Assert.NotNull(await database.Links.Open(second.Succeeded(), null, Cancel));
    }

    private static DecisionMailing Declining(CandidateLink link) =>
        new(Decision.Decline, "Thank you.", [link.Candidate]) { CanEmail = true };

    private async Task<DecisionStatus> FindStatus(TestTeam team, CandidateLink link) =>
        (await Messages.ListRecipients(team.Curator, team.Id, [link.Candidate], Cancel))![0].Status;

    private async Task CorrectEmail(TestTeam team, CandidateLink link, string email) =>
        (await database.Services.GetRequiredService<CandidateProfiles>()
        .CorrectEmail(team.Curator, team.Id, link.Candidate, email, Cancel)).Succeeded();
}
